package io.trivet.benchmark;

import static io.trivet.benchmark.tools.BenchArguments.checkRange;

import io.trivet.benchmark.plan.BenchmarkPlan;
import io.trivet.benchmark.plan.BenchmarkPlan.Preset;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.tools.Checkout;
import io.trivet.benchmark.tools.ClusterLocation;
import io.trivet.local.TlsMode;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options of {@code testing/bench}, and its help text. */
@Command(sortOptions = false, abbreviateSynopsis = true, usageHelpWidth = 100, description = """
                %nCompares Trivet with a three-node etcd. Both keep their data on the same disk and are measured in \
                turn. The report shows the median of the rounds. All processes and their data are removed afterwards.

                Without options, the benchmark runs all workloads, which takes about an hour.
                """, footer = """
                %n--quick and --clients run only put, get, mix and hot, unless --only names other workloads.
                Requires Linux and the Debian packages wrk and etcd-server.
                Exit codes: 0 success, 1 the benchmark or some operations failed, 2 invalid usage.""")
final class BenchmarkOptions {
    private static final List<String> SHORT_GROUPS = List.of("put", "get", "mix", "hot");
    private static final List<String> GROUPS = Stream.concat(
                    SHORT_GROUPS.stream(), Stream.of("lock", "crud", "transfer", "batch", "list", "start"))
            .toList();

    @Option(names = "--quick", description = "10,000 keys, 100 bytes, 16 and 64 connections (about 10 minutes).")
    private boolean quick;

    @Option(
            names = "--clients",
            description = "The Java client beside wrk, plain HTTP from Java, and jetcd (about 10 minutes).")
    private boolean clients;

    @Option(names = "--only", split = ",", paramLabel = "NAME", description = """
            Run only these workloads:
            put, get, mix: single operations on random keys;
            hot: increments of one key;
            lock: handovers of one lock, with the Java client and with jetcd;
            crud: gets, puts and deletes of 100,000 keys of mixed sizes;
            transfer: transactions between two of 10,000 accounts, and between two of 10;
            batch, list: write or list 100,000 keys, 1,000 in each request;
            start: puts just after a start and three minutes later.""")
    private Set<String> only = new LinkedHashSet<>();

    @Option(names = "--trivet-only", description = "Skip etcd, for example when profiling.")
    private boolean trivetOnly;

    @Option(
            names = "--connections",
            split = ",",
            paramLabel = "N",
            description = "Connection counts for put, get, mix, crud and transfer, such as 64,256.")
    private Set<Integer> connections = new LinkedHashSet<>();

    @Option(names = "--keys", split = ",", paramLabel = "N", description = "Key counts, such as 10000,1000000.")
    private Set<Integer> keyCounts = new LinkedHashSet<>();

    @Option(names = "--values", split = ",", paramLabel = "N", description = "Value sizes in bytes, such as 100,10000.")
    private Set<Integer> valueSizes = new LinkedHashSet<>();

    /** A shorter measurement could end before the workers' checkpoint, and so leave out part of their work. */
    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "The length of each measurement, after one second of warm-up (default: 10).")
    private int seconds = 10;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds of JIT warm-up for each workload (default: 40; 20 with --quick or --clients).")
    private Optional<Integer> warmUpSeconds = Optional.empty();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Repetitions of each measurement (default: 3; 1 with --quick or --clients).")
    private Optional<Integer> rounds = Optional.empty();

    @Option(
            names = "--json",
            paramLabel = "FILE",
            description = "All rounds, with an SVG chart beside them (default: testing/benchmark/target/bench.json).")
    private Path json = Checkout.ROOT.resolve("testing/benchmark/target/bench.json");

    @Mixin
    private ClusterLocation location = new ClusterLocation();

    @Option(names = "--workers", paramLabel = "N", description = "The number of workers (default: 4). 3 matches etcd.")
    private int workers = 4;

    @Option(names = "--tls", paramLabel = "MODE", description = """
            off (default), cluster (TLS between Trivet's nodes) or all (also HTTPS and a token). etcd never uses \
            TLS.""")
    private TlsMode tls = TlsMode.OFF;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    private boolean help;

    void validate() {
        if (clients && quick) {
            throw UserError.usage("--clients and --quick cannot be combined.");
        }
        if (!GROUPS.containsAll(only)) {
            throw UserError.usage(
                    "--only takes a subset of " + String.join(",", GROUPS) + ", not '" + String.join(",", only) + "'.");
        }
        connections.forEach(count -> checkRange("--connections", count, 1, 1_000));
        keyCounts.forEach(count -> checkRange("--keys", count, 1, DataSet.MAX_KEYS));
        valueSizes.forEach(size -> checkRange("--values", size, 1, DataSet.MAX_VALUE_BYTES));
        checkRange("--seconds", seconds, 1, 600);
        warmUpSeconds.ifPresent(given -> checkRange("--warm-up", given, 1, 600));
        checkRange("--rounds", rounds(), 1, 100);
        location.validate();
        checkRange("--workers", workers, 3, 16);
    }

    private boolean isShort() {
        return quick || clients;
    }

    private Preset preset() {
        if (clients) {
            return Preset.CLIENTS;
        }
        return quick ? Preset.QUICK : Preset.DEFAULT;
    }

    private Set<String> groups() {
        return only.isEmpty() ? Set.copyOf(isShort() ? SHORT_GROUPS : GROUPS) : only;
    }

    BenchmarkPlan plan() {
        return BenchmarkPlan.of(new BenchmarkPlan.Selection(
                preset(),
                groups(),
                List.copyOf(connections),
                List.copyOf(keyCounts),
                List.copyOf(valueSizes),
                trivetOnly));
    }

    boolean trivetOnly() {
        return trivetOnly;
    }

    boolean includesStart() {
        return groups().contains("start");
    }

    Duration duration() {
        return Duration.ofSeconds(seconds);
    }

    /** Returns the JIT warm-up time for each workload, spent before the first round. */
    Duration warmUp() {
        return Duration.ofSeconds(warmUpSeconds.orElse(isShort() ? 20 : 40));
    }

    int rounds() {
        return rounds.orElse(isShort() ? 1 : 3);
    }

    int workers() {
        return workers;
    }

    TlsMode tls() {
        return tls;
    }

    ClusterLocation location() {
        return location;
    }

    Path json() {
        return json;
    }
}
