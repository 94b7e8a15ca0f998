package io.trivet.benchmark;

import io.trivet.benchmark.plan.BenchmarkPlan;
import io.trivet.benchmark.plan.BenchmarkPlan.Preset;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.local.TlsMode;
import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.UserError;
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
 * Parses and validates the command line of {@code testing/bench}.
 *
 * @param values the options that take a value, by name
 */
record BenchmarkOptions(Map<String, String> values, Set<String> flags) {
    private static final List<String> SHORT_GROUPS = List.of("put", "get", "mix", "hot", "floor", "ceiling");
    private static final List<String> GROUPS = Stream.concat(
                    SHORT_GROUPS.stream(), Stream.of("crud", "batch", "list", "start", "heal"))
            .toList();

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
            "--tls",
            "--workers");
    private static final Set<String> FLAGS =
            Set.of("--quick", "--full", "--clients", "--trivet-only", "--compare-tls", "--help", "-h");
    /** The batched upsert of the PostgreSQL baseline needs 64 distinct keys. */
    private static final int MIN_KEYS = 64;

    private static final int DEFAULT_WORKERS = 4;
    private static final int DEFAULT_RECOVERY_KEYS = 135_000;
    private static final int MAX_CONNECTIONS = 1_000;

    static String helpText(String program) {
        return """
                Usage: %s [OPTIONS]

                Compares Trivet with a three-node etcd, plain PostgreSQL and an empty HTTP route.
                All systems keep their data on the same disk and are measured in turn. The report shows the
                median of the rounds. Finally, a separate cluster loses a worker, and its recovery is timed.
                All processes and their data are removed afterwards.

                Presets:
                  --quick              10,000 keys, 100 bytes, 16 and 64 connections (about 10 minutes)
                  --clients            the Java client beside wrk, plain HTTP from Java, and jetcd (about 10 minutes)
                  (default)            the measurements for the performance targets (about an hour)
                  --full               put, get and mix with 1 to 256 connections, 10,000 and 1,000,000 keys,
                                       and values of 100 bytes and 10 kB (hours)
                  --quick and --clients skip crud, batch, list, start and heal, unless --only names them.

                Options (defaults in parentheses):
                  --only LIST          a subset of put,get,mix,hot,floor,ceiling,crud,batch,list,start,heal
                                       crud: gets, puts and deletes of 100,000 keys with mixed value sizes;
                                       batch, list: write or list 100,000 keys, 1,000 in each request;
                                       start: puts just after a start and three minutes later, in one round;
                                       hot: increments of one key; floor: plain PostgreSQL;
                                       ceiling: the empty route; heal: recovery from a lost worker
                  --trivet-only        skip the other systems, for example when profiling
                  --connections LIST   connection counts for put, get, mix and crud, such as 64,256
                  --keys LIST          key counts, such as 10000,1000000; heal uses the first (135000)
                  --values LIST        value sizes in bytes, such as 100,10000
                  --seconds N          length of each measurement, after one second of warm-up (10)
                  --warm-up N          seconds of JIT warm-up for each workload (40; short presets: 20)
                  --rounds N           repetitions of each measurement (3; short presets: 1)
                  --json FILE          results of all rounds (testing/benchmark/target/bench.json)
                  --html FILE          report with a chart (testing/benchmark/target/bench.html)
                  --data DIR           directory for temporary data; must be on a disk (/var/tmp)
                  --port N             Trivet's first port (9500)
                  --workers N          number of workers (4); 3 matches etcd, but heal needs at least 4
                  --tls MODE           off, cluster (TLS between Trivet's nodes) or all (also HTTPS
                                       and a token); the other systems never use TLS (off)
                  --compare-tls        also measure a second cluster with TLS between its nodes, in
                                       alternating rounds; not for start and heal

                Requires Linux and the Debian packages wrk, etcd-server and postgresql-contrib (pgbench).
                Exit codes: 0 success, 1 the benchmark or some operations failed, 2 invalid usage.
                """.formatted(program);
    }

    static BenchmarkOptions parse(List<String> arguments) {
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
                throw UserError.usage("Unknown option " + next + ".");
            }
        }
        BenchmarkOptions options = new BenchmarkOptions(Map.copyOf(values), Set.copyOf(flags));
        options.validate();
        return options;
    }

    private void validate() {
        if (Stream.of("--clients", "--quick", "--full").filter(flags::contains).count() > 1) {
            throw UserError.usage("--clients, --quick and --full cannot be combined.");
        }
        if (flags.contains("--compare-tls") && tls() != TlsMode.OFF) {
            throw UserError.usage("--compare-tls and --tls cannot be combined.");
        }
        Stream.<Runnable>of(
                        this::plan,
                        this::recoveryData,
                        this::duration,
                        this::warmUp,
                        this::rounds,
                        this::port,
                        this::tls,
                        this::workers)
                .forEach(Runnable::run);
    }

    boolean help() {
        return flags.contains("--help") || flags.contains("-h");
    }

    private boolean isShort() {
        return preset() == Preset.QUICK || preset() == Preset.CLIENTS;
    }

    private Preset preset() {
        if (flags.contains("--clients")) {
            return Preset.CLIENTS;
        }
        return flags.contains("--quick") ? Preset.QUICK : flags.contains("--full") ? Preset.FULL : Preset.DEFAULT;
    }

    BenchmarkPlan plan() {
        BenchmarkPlan plan = BenchmarkPlan.of(
                new BenchmarkPlan.Selection(preset(), only(), connections(), keyCounts(), valueSizes(), trivetOnly()));
        return flags.contains("--compare-tls") ? plan.withTlsComparison() : plan;
    }

    boolean trivetOnly() {
        return flags.contains("--trivet-only");
    }

    boolean includesStart() {
        return only().contains("start");
    }

    boolean includesRecovery() {
        return only().contains("heal");
    }

    /** By default, each of four workers holds about 100,000 rows. */
    DataSet recoveryData() {
        int keys = keyCounts().stream().findFirst().orElse(DEFAULT_RECOVERY_KEYS);
        return new DataSet(keys, valueSizes().stream().findFirst().orElse(DataSet.DEFAULT.valueBytes()));
    }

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

    /** Returns an empty list if the option is absent. */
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
                .orElse(Set.copyOf(isShort() ? SHORT_GROUPS : GROUPS));
        if (!GROUPS.containsAll(groups)) {
            throw UserError.usage(
                    "--only takes a subset of " + String.join(",", GROUPS) + ", not '" + values.get("--only") + "'.");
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

    Duration duration() {
        // A shorter measurement could end before the workers' checkpoint, and so leave out part of their work.
        return Duration.ofSeconds(number("--seconds", 1, 600).orElse(10));
    }

    /** Returns the JIT warm-up time for each workload, spent before the first round. */
    Duration warmUp() {
        return Duration.ofSeconds(number("--warm-up", 1, 600).orElse(isShort() ? 20 : 40));
    }

    int rounds() {
        return number("--rounds", 1, 100).orElse(isShort() ? 1 : 3);
    }

    /** Returns the controller's port. The workers use the following ports. */
    int port() {
        // The default keeps PostgreSQL's ports below 32,768, where the connections of earlier loads may occupy them.
        return number("--port", 1_024, 30_000).orElse(9_500);
    }

    /** Restoring three replicas after the loss of a worker requires a fourth worker. */
    int workers() {
        return number("--workers", includesRecovery() ? 4 : 3, 16).orElse(DEFAULT_WORKERS);
    }

    TlsMode tls() {
        return text("--tls").map(TlsMode::parse).orElse(TlsMode.OFF);
    }

    Path dataDirectory() {
        return Path.of(text("--data").orElse("/var/tmp"));
    }

    Optional<Path> json() {
        return text("--json").map(Path::of);
    }

    Optional<Path> html() {
        return text("--html").map(Path::of);
    }
}
