package io.trivet.local;

import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parsed command line of {@code deploy/local}, and its help text.
 *
 * @param values the options that take a value
 * @param flags the options that take none
 * @param operands process names; for {@code psql} and {@code logs}, one name and the arguments to pass through
 */
record LocalOptions(String command, Map<String, String> values, Set<String> flags, List<String> operands) {
    private static final String HELP = """
            Usage: %1$s [COMMAND] [OPTIONS]

            Runs a Trivet cluster on this machine. To get started: %1$s -d

            A cluster has controllers (c1, ...), workers (w1, w2, ...) and one PostgreSQL
            server per worker (pg1, pg2, ...). NAME below is any of these names.

            Start and stop:
              up [-d]              Start the cluster. This is the default command.
                                   Runs until Ctrl-C, or with -d in the background.
              down                 Stop the cluster and keep its data.

            Inspect:
              status               List all processes. Exits with 1 unless all are ready.
              logs NAME [-f]       Show the end of a log. With -f, follow it.
              psql WORKER [ARGS]   Run psql on a worker's database.

            Simulate failures:
              pause NAME...        Freeze processes (SIGSTOP).
              unpause NAME...      Resume paused processes.
              kill NAME...         Kill processes (SIGKILL). Their data is kept.
              start NAME...        Start killed processes again.

            Change a running cluster:
              add [-n N]           Add one worker, or N workers.
              drain WORKER... [-d] Move all data off workers, but keep them running.
                                   With -d or after Ctrl-C, this continues in the background.
              undrain WORKER...    Let drained workers store data again.
              remove WORKER...     Drain workers, stop them and delete their databases.
              replace WORKER [-d]  Delete a worker's database and refill it from the others.
                                   With -d, the copying continues in the background.
              recover --lost w1,w2 [--yes]
                                   Restore service after too many workers are permanently
                                   lost. May lose data. Without --yes, only shows the risk.

            Options for up:
              --workers N          Number of workers in a new cluster (default: 4).
              --controllers N      Number of controllers (default: 1).
              --port N             HTTP port of c1 (default: 8000). w1 uses N+1, and so on.
              --secure             Use TLS between nodes, HTTPS and a token. Creates the
                                   certificates. Also secures an existing, stopped cluster.
              --tls MODE           all (the same as --secure), cluster (only between nodes)
                                   or off (the default).
            The cluster remembers these options. Further settings go into settings.json in its
            directory, for example {"AUDIT_FILE": "audit.log", "w1": {"ZONE": "rack1"}}.
            Variables such as TRIVET_USERS_FILE are ignored.

            Options for every command:
              --data DIR           The cluster's directory (default: %2$s).
              -h, --help           Show this help.

            PostgreSQL is included. To use your own (version 14 to 18), set POSTGRES_HOME,
            for example to /usr/lib/postgresql/17, whenever you run up, start, add or replace.

            Exit codes: 0 success, 1 failure, 2 invalid usage.
            """;

    private static final String BACKGROUND = "-d";
    private static final String COUNT = "-n";
    private static final String LOST = "--lost";
    private static final String YES = "--yes";
    private static final String SECURE = "--secure";
    private static final String TLS = "--tls";
    private static final Set<String> CLUSTER_OPTIONS = Set.of("--data", "--workers", "--controllers", "--port", TLS);
    private static final Map<String, Set<String>> OPTIONS_BY_COMMAND = Map.of(
            "up",
            Set.of("--workers", "--controllers", "--port", TLS, SECURE),
            "add",
            Set.of(COUNT),
            "recover",
            Set.of(LOST, YES));
    private static final Set<String> PASS_THROUGH_COMMANDS = Set.of("psql", "logs");
    private static final Set<String> WHOLE_CLUSTER_COMMANDS = Set.of("up", "down", "status");

    static String help(String program, Path defaultDirectory) {
        return HELP.formatted(program, defaultDirectory);
    }

    static LocalOptions parse(List<String> arguments) {
        Deque<String> remaining = new ArrayDeque<>(arguments);
        Map<String, String> values = new HashMap<>();
        Set<String> flags = new HashSet<>();
        List<String> words = new ArrayList<>();
        while (!remaining.isEmpty()) {
            String argument = remaining.removeFirst();
            String name = argument.replaceFirst("=.*", "");
            if (CLUSTER_OPTIONS.contains(name)) {
                values.put(name, CliSupport.optionValue(argument, name, remaining));
            } else if (words.size() >= 2 && PASS_THROUGH_COMMANDS.contains(words.get(0))) {
                words.add(argument);
            } else if (name.equals(COUNT) || name.equals(LOST)) {
                values.put(name, CliSupport.optionValue(argument, name, remaining));
            } else if (Set.of(BACKGROUND, YES, SECURE).contains(argument)) {
                flags.add(argument);
            } else if (argument.equals("-h") || argument.equals("--help")) {
                words.add(0, "help");
            } else if (argument.startsWith("-")) {
                throw UserError.usage("Unknown option " + argument + ".");
            } else {
                words.add(argument);
            }
        }
        String command = words.isEmpty() ? "up" : words.remove(0);
        LocalOptions options = new LocalOptions(command, values, flags, List.copyOf(words));
        options.validate();
        return options;
    }

    private void validate() {
        values.keySet().forEach(this::checkAllowed);
        flags.forEach(this::checkAllowed);
        // A user who types "down w2" does not want to stop everything.
        if (WHOLE_CLUSTER_COMMANDS.contains(command) && !operands.isEmpty()) {
            throw UserError.usage("'" + command + "' applies to the whole cluster and takes no names.");
        }
        // Reject malformed values before the command changes anything.
        overrides();
        count();
    }

    private void checkAllowed(String option) {
        OPTIONS_BY_COMMAND.forEach((owner, options) -> {
            if (options.contains(option) && !owner.equals(command) && !command.equals("help")) {
                throw UserError.usage(option + " is only valid with '" + owner + "'.");
            }
        });
    }

    private Optional<Integer> number(String name) {
        return Optional.ofNullable(values.get(name)).map(text -> {
            try {
                return Integer.valueOf(text);
            } catch (NumberFormatException e) {
                throw UserError.usage(name + " needs a number, not '" + text + "'.");
            }
        });
    }

    Optional<Path> data() {
        return Optional.ofNullable(values.get("--data")).map(Path::of);
    }

    ClusterSpec.Overrides overrides() {
        return new ClusterSpec.Overrides(number("--workers"), number("--controllers"), number("--port"), tls());
    }

    private Optional<TlsMode> tls() {
        if (flags.contains(SECURE) && values.containsKey(TLS)) {
            throw UserError.usage("Use either --secure or --tls, not both.");
        }
        return flags.contains(SECURE)
                ? Optional.of(TlsMode.ALL)
                : Optional.ofNullable(values.get(TLS)).map(TlsMode::parse);
    }

    boolean background() {
        return flags.contains(BACKGROUND);
    }

    boolean confirmed() {
        return flags.contains(YES);
    }

    int count() {
        return number(COUNT).orElse(1);
    }

    /** Includes the operands, so that {@code --lost w1, w2} works despite the space. */
    List<String> lost() {
        List<String> names = Stream.concat(
                        Optional.ofNullable(values.get(LOST)).stream().flatMap(text -> Stream.of(text.split(","))),
                        operands.stream())
                .filter(name -> !name.isBlank())
                .map(String::strip)
                .distinct()
                .toList();
        if (names.isEmpty()) {
            throw UserError.usage("'recover' needs the permanently lost workers, for example --lost w1,w2.");
        }
        return names;
    }

    List<String> names() {
        if (operands.isEmpty()) {
            throw UserError.usage("'" + command + "' needs a name, such as w2.");
        }
        return operands;
    }

    List<String> passThroughArguments() {
        return operands.subList(1, operands.size());
    }

    /** Returns the start of a command line that addresses the same cluster. */
    String commandPrefix(String program) {
        return program + data().map(ClusterDirectory::dataOption).orElse("");
    }
}
