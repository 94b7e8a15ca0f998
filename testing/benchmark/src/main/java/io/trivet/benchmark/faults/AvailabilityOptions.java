package io.trivet.benchmark.faults;

import io.trivet.local.ClusterDirectory;
import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The parsed command line of {@code deploy/demos/strip}, and its help text.
 *
 * @param values the options that take a value, except {@code --fault}
 * @param faults the values of all {@code --fault} options, in order
 */
record AvailabilityOptions(boolean help, boolean etcd, Map<String, String> values, List<String> faults) {
    private static final String HELP = """
            Usage: %s [OPTIONS]

            Injects a fault into a cluster under load and shows, second by second, whether
            each client is served. Start a cluster with 'deploy/local -d' first.
            Without options, the demo pauses w2 and resumes it.

            Faults:
              --fault "kill w1"   'pause' or 'kill', with names such as w1, c1 or pg1.
                                  Repeat the option to run several rounds.
              --faults N          Run N rounds. By default they cycle through faults
                                  of workers, controllers and databases.
              --break CMD         Inject the fault with a shell command instead,
                                  such as "docker compose pause w2".
              --repair CMD        The shell command that undoes --break.
              --offline PORTS     The ports of the nodes that --break takes down.
              --seconds B,D,A     Seconds before, during and after a fault (default: 10,8,8).

            Cluster:
              --ports PORTS       The HTTP ports of the nodes (default: 8000-8004).
              --data DIR          The directory that you gave to deploy/local, if any.
              --cacert FILE       For HTTPS without deploy/local: the authority to trust.
                                  Put an operator's token into TRIVET_TOKEN.
              --etcd              Start a three-node etcd cluster and measure it instead.
                                  Pauses the leader and a follower; --faults 4 also kills them.

            Load and output:
              --clients N         Clients per node (default: 2).
              --keys N            Keys per client, spread over all leaders (default: 8).
              --pause MS          A client's wait between increments (default: 8).
              --timeout MS        The timeout of each request (default: 1000).
              --json FILE         Also write the result as JSON.

            Each client talks to one node only. It reads a counter, checks the value and
            increments it with a conditional write. Every completed read or write is a success.
            The clients of a paused or killed node do not count until it has been ready for 1 s.
            A round is void, and is repeated, if this program stalls for 100 ms or the disk
            for 300 ms.

            Exit codes:
              0  Every client had a success in every second, and no data was stale or lost.
              1  A client had a second without a success, or saw wrong data.
              2  Invalid usage, or no cluster found.
              3  Inconclusive: every round was void and had a second without a success.
            """;

    private static final Set<String> WITH_VALUE = Set.of(
            "--ports",
            "--data",
            "--cacert",
            "--clients",
            "--keys",
            "--pause",
            "--timeout",
            "--seconds",
            "--faults",
            "--break",
            "--repair",
            "--offline",
            "--json");
    private static final int MAX_PORTS = 100;

    /** The duration of each phase of a round. The last phase starts when the repair has finished. */
    record Phases(Duration before, Duration during, Duration after) {}

    static String helpText(String program) {
        return HELP.formatted(program);
    }

    static AvailabilityOptions parse(List<String> arguments) {
        Deque<String> remaining = new ArrayDeque<>(arguments);
        Map<String, String> values = new HashMap<>();
        List<String> faults = new ArrayList<>();
        Set<String> flags = new HashSet<>();
        while (!remaining.isEmpty()) {
            String next = remaining.removeFirst();
            String name = next.replaceFirst("=.*", "");
            if (name.equals("--fault")) {
                faults.add(CliSupport.optionValue(next, name, remaining));
            } else if (WITH_VALUE.contains(name)) {
                values.put(name, CliSupport.optionValue(next, name, remaining));
            } else if (Set.of("--etcd", "--help", "-h").contains(next)) {
                flags.add(next);
            } else {
                throw UserError.usage("Unknown option " + next + ".");
            }
        }
        boolean help = flags.contains("--help") || flags.contains("-h");
        AvailabilityOptions options =
                new AvailabilityOptions(help, flags.contains("--etcd"), Map.copyOf(values), List.copyOf(faults));
        options.validate();
        return options;
    }

    private void validate() {
        if (values.containsKey("--break") != values.containsKey("--repair")) {
            throw UserError.usage("--break and --repair must be used together.");
        }
        if (etcd && Stream.of("--ports", "--data", "--break").anyMatch(values::containsKey)) {
            throw UserError.usage("--etcd starts its own cluster. Remove --ports, --data, --break and --repair.");
        }
        if (values.containsKey("--break") && !faults.isEmpty()) {
            throw UserError.usage("Use either --fault or --break, not both.");
        }
        // Reject malformed values before anything starts.
        ports();
        offlinePorts();
        clients();
        keys();
        pause();
        timeout();
        phases();
        faultCount();
    }

    private Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name));
    }

    private int number(String name, int defaultValue, int min, int max) {
        return text(name).map(text -> number(name, text, min, max)).orElse(defaultValue);
    }

    private static int number(String name, String text, int min, int max) {
        boolean digits = text.matches("\\d{1,6}");
        if (!digits || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
            throw UserError.usage(name + " needs a number from " + min + " to " + max + ", not '" + text + "'.");
        }
        return Integer.parseInt(text);
    }

    List<Integer> ports() {
        List<Integer> ports = ports("--ports", text("--ports").orElse("8000-8004"));
        if (ports.isEmpty() || ports.size() > MAX_PORTS) {
            throw UserError.usage("--ports needs 1 to " + MAX_PORTS + " ports, such as 8000-8004 or 8000,8001.");
        }
        return ports;
    }

    /** Returns the ports of the nodes that the {@code --break} command takes offline. */
    Set<Integer> offlinePorts() {
        return Set.copyOf(
                text("--offline").map(text -> ports("--offline", text)).orElse(List.of()));
    }

    private static List<Integer> ports(String name, String text) {
        return Stream.of(text.split(","))
                .map(part -> part.strip().split("-", 2))
                .flatMap(ends -> IntStream.rangeClosed(port(name, ends[0]), port(name, ends[ends.length - 1]))
                        .boxed())
                .distinct()
                .toList();
    }

    private static int port(String name, String text) {
        return number(name, text, 1, 65_535);
    }

    Optional<String> data() {
        return text("--data");
    }

    Path dataDirectory() {
        return data().map(Path::of).orElseGet(ClusterDirectory::defaultPath);
    }

    Optional<Path> authorities() {
        return text("--cacert").map(Path::of);
    }

    Optional<Path> json() {
        return text("--json").map(Path::of);
    }

    Optional<String> breakCommand() {
        return text("--break");
    }

    String repairCommand() {
        return text("--repair").orElseThrow();
    }

    int clients() {
        return number("--clients", 2, 1, 26);
    }

    int keys() {
        return number("--keys", 8, 1, 1_000);
    }

    Duration pause() {
        return Duration.ofMillis(number("--pause", 8, 1, 10_000));
    }

    Duration timeout() {
        return Duration.ofMillis(number("--timeout", 1_000, 100, 30_000));
    }

    Phases phases() {
        String text = text("--seconds").orElse("10,8,8");
        List<Duration> parts = Stream.of(text.split(","))
                .map(part -> Duration.ofSeconds(number("--seconds", part.strip(), 1, 3_600)))
                .toList();
        if (parts.size() != 3) {
            throw UserError.usage("--seconds needs three numbers, for before, during and after the fault,"
                    + " such as 10,8,8, not '" + text + "'.");
        }
        return new Phases(parts.get(0), parts.get(1), parts.get(2));
    }

    Optional<Integer> faultCount() {
        return text("--faults").map(text -> number("--faults", text, 1, 10_000));
    }
}
