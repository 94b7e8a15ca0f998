package io.trivet.benchmark;

import io.trivet.benchmark.plan.BenchmarkPlan;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Preset;
import io.trivet.deploy.tools.CliSupport;
import io.trivet.deploy.tools.UserError;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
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
 * @param values options with a value
 * @param flags options without
 */
public record BenchmarkOptions(Map<String, String> values, Set<String> flags) {
    private static final Set<String> GROUPS = Set.of("put", "get", "mix", "hot", "floor", "ceiling", "heal");

    private static final Set<String> WITH_VALUE = Set.of(
            "--only",
            "--connections",
            "--seconds",
            "--rounds",
            "--warm-up",
            "--keys",
            "--values",
            "--json",
            "--html",
            "--data",
            "--port",
            "--workers");
    private static final Set<String> FLAGS = Set.of("--quick", "--full", "--trivet-only", "--help", "-h");
    /** So that 64 different ones can be written at once. */
    private static final int MIN_KEYS = 64;

    private static final int DEFAULT_WORKERS = 4;
    private static final int DEFAULT_RECOVERY_KEYS = 135_000;
    private static final int MAX_CONNECTIONS = 1_000;

    public static BenchmarkOptions parse(List<String> arguments) {
        Deque<String> remaining = new ArrayDeque<>(arguments);
        Map<String, String> values = new HashMap<>();
        Set<String> flags = new HashSet<>();
        while (!remaining.isEmpty()) {
            String next = remaining.removeFirst();
            String name = next.replaceFirst("=.*", "");
            if (WITH_VALUE.contains(name)) {
                values.put(name, CliSupport.optionValue(next, name, remaining));
            } else if (FLAGS.contains(next)) {
                flags.add(next);
            } else {
                throw UserError.usage("There is no option " + next + ".");
            }
        }
        BenchmarkOptions options = new BenchmarkOptions(Map.copyOf(values), Set.copyOf(flags));
        options.validate();
        return options;
    }

    private void validate() {
        if (flags.containsAll(Set.of("--quick", "--full"))) {
            throw UserError.usage("--quick and --full do not go together.");
        }
        Stream.<Runnable>of(
                        this::plan,
                        this::recoveryData,
                        this::duration,
                        this::warmUp,
                        this::rounds,
                        this::port,
                        this::workers)
                .forEach(Runnable::run);
    }

    public boolean help() {
        return flags.contains("--help") || flags.contains("-h");
    }

    private Preset preset() {
        return flags.contains("--quick") ? Preset.QUICK : flags.contains("--full") ? Preset.FULL : Preset.DEFAULT;
    }

    public BenchmarkPlan plan() {
        return BenchmarkPlan.of(new BenchmarkPlan.Selection(
                preset(), only(), connections(), keyCounts(), valueSizes(), flags.contains("--trivet-only")));
    }

    /** Whether a worker is to be lost; that takes too long for a first look. */
    public boolean includesRecovery() {
        return only().contains("heal") && (values.containsKey("--only") || preset() != Preset.QUICK);
    }

    /** So many that each of four workers has about 100,000 of three copies, unless something else is wanted. */
    public DataSet recoveryData() {
        int keyCounts = keyCounts().stream().findFirst().orElse(DEFAULT_RECOVERY_KEYS);
        return new DataSet(keyCounts, valueSizes().stream().findFirst().orElse(DataSet.DEFAULT.valueBytes()));
    }

    // ---------------------------------------------------------------- values

    private Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name));
    }

    private static int number(String name, String text, int min, int max) {
        if (!text.matches("\\d{1,7}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
            throw UserError.usage(name + " needs a number from " + min + " to " + max + ", not '" + text + "'.");
        }
        return Integer.parseInt(text);
    }

    private Optional<Integer> number(String name, int min, int max) {
        return text(name).map(text -> number(name, text, min, max));
    }

    /** None if nothing is said. */
    private List<Integer> numbers(String name, int min, int max) {
        return text(name)
                .map(text -> Stream.of(text.split(","))
                        .map(part -> number(name, part.strip(), min, max))
                        .distinct()
                        .toList())
                .orElse(List.of());
    }

    private Set<String> only() {
        Set<String> groups = text("--only")
                .map(text -> Set.copyOf(
                        Stream.of(text.split(",")).map(String::strip).distinct().toList()))
                .orElse(GROUPS);
        if (!GROUPS.containsAll(groups)) {
            throw UserError.usage(
                    "--only needs some of put,get,mix,hot,floor,ceiling,heal, not '" + values.get("--only") + "'.");
        }
        return groups;
    }

    private List<Integer> connections() {
        return numbers("--connections", 1, MAX_CONNECTIONS);
    }

    private List<Integer> keyCounts() {
        return numbers("--keys", MIN_KEYS, DataSet.MAX_KEYS);
    }

    private List<Integer> valueSizes() {
        return numbers("--values", 1, DataSet.MAX_VALUE_BYTES);
    }

    public Duration duration() {
        return Duration.ofSeconds(number("--seconds", 1, 600).orElse(5));
    }

    /** Before the first round, for each work on what runs on Java. */
    public Duration warmUp() {
        return Duration.ofSeconds(number("--warm-up", 1, 600).orElse(preset() == Preset.QUICK ? 20 : 40));
    }

    public int rounds() {
        return number("--rounds", 1, 100).orElse(preset() == Preset.QUICK ? 1 : 3);
    }

    /** Of Trivet's controller; the other ports follow. */
    public int port() {
        return number("--port", 1_024, 30_000).orElse(18_000);
    }

    /** Copies are three: whoever loses a worker for good needs a fourth. */
    public int workers() {
        return number("--workers", includesRecovery() ? 4 : 3, 16).orElse(DEFAULT_WORKERS);
    }

    public Path dataDirectory() {
        return Path.of(text("--data").orElse("/var/tmp"));
    }

    public Optional<Path> json() {
        return text("--json").map(Path::of);
    }

    public Optional<Path> html() {
        return text("--html").map(Path::of);
    }
}
