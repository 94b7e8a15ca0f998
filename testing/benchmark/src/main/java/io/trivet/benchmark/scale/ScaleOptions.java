package io.trivet.benchmark.scale;

import static io.trivet.benchmark.tools.BenchArguments.checkRange;

import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.tools.ClusterLocation;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code testing/bench scale}, and its help text. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 100,
        description = """
        Measures how the speed changes with more keys and with more machines, beside etcd. Prints each figure as it is \
        measured, and finally the ratios between them. Without options, this takes about 100 minutes.
        """,
        footer = "%nThe part machines must run as root, because it limits the CPU time with cgroups."
                + " The part disk needs Linux with glibc, and gcc.")
public final class ScaleOptions {
    enum Part {
        KEYS,
        RESTART,
        MOVES,
        DISK,
        MACHINES,
        COST
    }

    @Option(names = "--only", split = ",", paramLabel = "NAME", description = """
            Run only these parts:
            keys: loading, pages, puts and gets for each key count;
            restart: the CPU time after a restart, for each key count;
            moves: a refill under load, and a new worker, with all keys;
            disk: all keys beyond the memory, with and without 0.5 ms for each read;
            machines: 3 and 9 workers, and etcd with 3 and 5 nodes;
            cost: CPU time and messages of each operation, for each --workers.""")
    private Set<Part> only = new LinkedHashSet<>();

    @Option(
            names = "--keys",
            split = ",",
            paramLabel = "N",
            description = "Key counts, to which one cluster grows in turn (default: 100000,2000000).")
    private Set<Integer> keyCounts = new LinkedHashSet<>();

    @Option(
            names = "--workers",
            split = ",",
            paramLabel = "N",
            description = "The cluster sizes of the part cost (default: 3,6,9).")
    private Set<Integer> workerCounts = new LinkedHashSet<>();

    @Option(names = "--values", paramLabel = "N", description = "The size of the values in bytes (default: 200).")
    private int valueBytes = 200;

    @Option(names = "--trivet-only", description = "Skip etcd. It holds about 10,000,000 keys at most.")
    private boolean trivetOnly;

    @Option(names = "--rounds", paramLabel = "N", description = "Repetitions of each measurement (default: 3).")
    private int rounds = 3;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds of JIT warm-up for each workload (default: 40).")
    private int warmUpSeconds = 40;

    @Option(
            names = "--after-restart",
            paramLabel = "N",
            description = "The seconds that restart measures (default: 300).")
    private int restartSeconds = 300;

    @Option(
            names = "--cores",
            paramLabel = "N",
            description = "The cores of each machine. Leave some for the clients (default: 0.16).")
    private double cores = 0.16;

    @Mixin
    private ClusterLocation location = new ClusterLocation();

    public void validate() {
        keyCounts.forEach(count -> checkRange("--keys", count, KeyGrowth.PAGE_KEYS, DataSet.MAX_KEYS));
        workerCounts.forEach(count -> checkRange("--workers", count, 3, CostGrowth.MAX_WORKERS));
        checkRange("--values", valueBytes, 1, DataSet.MAX_VALUE_BYTES);
        checkRange("--rounds", rounds, 1, 100);
        checkRange("--warm-up", warmUpSeconds, 1, 600);
        checkRange("--after-restart", restartSeconds, 1, 3_600);
        location.validate();
        if (!(cores >= CpuQuotas.MIN_CORES)) {
            throw UserError.usage("--cores needs at least " + CpuQuotas.MIN_CORES + ", not " + cores + ".");
        }
    }

    boolean includes(Part part) {
        return only.isEmpty() || only.contains(part);
    }

    List<DataSet> dataSets() {
        return (keyCounts.isEmpty() ? Set.of(100_000, 2_000_000) : keyCounts)
                .stream().sorted().map(keys -> new DataSet(keys, valueBytes)).toList();
    }

    List<Integer> workerCounts() {
        return workerCounts.isEmpty() ? List.of(3, 6, 9) : List.copyOf(workerCounts);
    }

    boolean trivetOnly() {
        return trivetOnly;
    }

    int rounds() {
        return rounds;
    }

    Duration warmUp() {
        return Duration.ofSeconds(warmUpSeconds);
    }

    Duration afterRestart() {
        return Duration.ofSeconds(restartSeconds);
    }

    double cores() {
        return cores;
    }

    ClusterLocation location() {
        return location;
    }
}
