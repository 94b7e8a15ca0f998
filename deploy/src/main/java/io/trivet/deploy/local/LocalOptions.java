package io.trivet.deploy.local;

import io.trivet.deploy.tools.CliSupport;
import io.trivet.deploy.tools.UserError;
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
 * What was typed.
 *
 * @param given options with a value
 * @param flags options without
 * @param operands the names of parts, and for psql and logs what is handed on to those
 */
record LocalOptions(String command, Map<String, String> given, Set<String> flags, List<String> operands) {
    private static final String START_ALL = "up";
    private static final Set<String> WITH_VALUE = Set.of("--data", "--workers", "--controllers", "--port");
    private static final Set<String> HANDING_ON = Set.of("psql", "logs");
    private static final String BACKGROUND = "-d";
    private static final String COUNT = "-n";
    private static final String LOST = "--lost";
    private static final String YES = "--yes";
    /** Each of these belongs to one command. */
    private static final Map<String, Set<String>> OWN = Map.of(
            START_ALL,
            Set.of("--workers", "--controllers", "--port"),
            "add",
            Set.of(COUNT),
            "recover",
            Set.of(LOST, YES));

    private static final Set<String> ABOUT_ALL = Set.of(START_ALL, "down", "status");

    static LocalOptions parse(List<String> arguments) {
        Deque<String> left = new ArrayDeque<>(arguments);
        Map<String, String> given = new HashMap<>();
        Set<String> flags = new HashSet<>();
        List<String> words = new ArrayList<>();
        while (!left.isEmpty()) {
            String next = left.removeFirst();
            String name = next.replaceFirst("=.*", "");
            if (WITH_VALUE.contains(name)) {
                given.put(name, CliSupport.optionValue(next, name, left));
            } else if (words.size() >= 2 && HANDING_ON.contains(words.get(0))) {
                words.add(next);
            } else if (name.equals(COUNT) || name.equals(LOST)) {
                given.put(name, CliSupport.optionValue(next, name, left));
            } else if (next.equals(BACKGROUND) || next.equals(YES)) {
                flags.add(next);
            } else if (next.equals("-h") || next.equals("--help")) {
                words.add(0, "help");
            } else if (next.startsWith("-")) {
                throw UserError.usage("There is no option " + next + ".");
            } else {
                words.add(next);
            }
        }
        String command = words.isEmpty() ? START_ALL : words.get(0);
        mustBelong(command, given.keySet());
        mustBelong(command, flags);
        LocalOptions options = new LocalOptions(
                command, given, flags, List.copyOf(words.subList(Math.min(1, words.size()), words.size())));
        options.mustNotNameInVain();
        options.overrides();
        options.count();
        return options;
    }

    private static void mustBelong(String command, Set<String> options) {
        OWN.forEach((owner, own) -> options.stream()
                .filter(option -> own.contains(option) && !owner.equals(command) && !command.equals("help"))
                .findFirst()
                .ifPresent(option -> {
                    throw UserError.usage(option + " goes with '" + owner + "' only.");
                }));
    }

    /** Whoever types 'down w2' does not want all to be ended. */
    private void mustNotNameInVain() {
        if (ABOUT_ALL.contains(command) && !operands.isEmpty()) {
            throw UserError.usage("'" + command + "' is about the whole cluster, and takes no names.");
        }
    }

    private Optional<Integer> number(String name) {
        return Optional.ofNullable(given.get(name)).map(text -> {
            try {
                return Integer.valueOf(text);
            } catch (NumberFormatException e) {
                throw UserError.usage(name + " needs a number, not '" + text + "'.");
            }
        });
    }

    Optional<Path> data() {
        return Optional.ofNullable(given.get("--data")).map(Path::of);
    }

    ClusterDirectory home() {
        return ClusterDirectory.at(data().orElseGet(ClusterDirectory::usual));
    }

    ClusterSpec.Overrides overrides() {
        return new ClusterSpec.Overrides(number("--workers"), number("--controllers"), number("--port"));
    }

    /** Whether to come back instead of waiting. */
    boolean background() {
        return flags.contains(BACKGROUND);
    }

    boolean confirmed() {
        return flags.contains(YES);
    }

    /** How many are to be added. */
    int count() {
        return number(COUNT).orElse(1);
    }

    /** The names of the workers that never come back. */
    List<String> lost() {
        List<String> names = Stream.concat(
                        Optional.ofNullable(given.get(LOST)).stream().flatMap(text -> Stream.of(text.split(","))),
                        operands.stream())
                .filter(name -> !name.isBlank())
                .map(String::strip)
                .distinct()
                .toList();
        if (names.isEmpty()) {
            throw UserError.usage("Say which workers never come back: --lost w1,w2.");
        }
        return names;
    }

    /** What to type for another command about the same cluster. */
    String commandPrefix(String program) {
        return program + data().map(ClusterDirectory::option).orElse("");
    }

    List<String> names() {
        if (operands.isEmpty()) {
            throw UserError.usage("Say which: '" + command + "' needs a name, such as w2, c1 or pg2.");
        }
        return operands;
    }
}
