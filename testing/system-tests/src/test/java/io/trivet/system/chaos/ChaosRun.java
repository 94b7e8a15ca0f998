package io.trivet.system.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.client.TrivetClientOptions;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.support.ProgressLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Starts a real cluster, and runs a {@link CheckedLoad} at full speed under random faults. */
public final class ChaosRun implements AutoCloseable {
    private final ProgressLog progress = new ProgressLog();
    private final ClusterUnderTest target;
    private final long seed;
    private final Path logs;
    private final CheckedLoad load;
    private final ChaosScheduler scheduler;

    /**
     * @param resizable the same cluster as {@code target}, if it supports adding and removing workers
     * @param logs the directory for diagnostics after a failure
     */
    public ChaosRun(ClusterUnderTest target, Optional<LocalTestCluster> resizable, long seed, Path logs) {
        this.target = target;
        this.seed = seed;
        this.logs = logs;
        SplittableRandom random = new SplittableRandom(seed);
        CheckedLoad.Options options =
                new CheckedLoad.Options("chaos/", LoadPace.FULL, HttpAccess.PLAIN, TrivetClientOptions::new, logs);
        load = new CheckedLoad(target, options, progress, random.split());
        scheduler =
                new ChaosScheduler(load.faults(resizable, random.split()), load.inspector(), progress, random.split());
    }

    public void run(Duration time) throws IOException {
        progress.log("Chaos for %d s, seed %d, in %s.", time.toSeconds(), seed, target.location());
        try {
            target.start();
            progress.log(
                    "The cluster is ready. Network faults: %s. Clock jumps: %s.",
                    target.network().isPresent() ? "on" : "off", target.clocks().isPresent() ? "on" : "off");
            load.start();
            scheduler.run(time, load);
            progress.log("Faults: %s.", new TreeMap<>(scheduler.counts()));
            boolean enough = load.hasCheckedEnough(time);
            load.stop();
            String history = load.verify(true);
            assertTrue(enough, "Too little has succeeded during the faults. " + load.describeBank());
            progress.log("PASSED with seed %d: %s.", seed, history);
        } catch (AssertionError | RuntimeException e) {
            progress.log("FAILED with seed %d: %s", seed, e.getMessage());
            target.saveDiagnostics(logs);
            load.saveHistory();
            throw e;
        }
    }

    @Override
    public void close() {
        load.close();
        target.close();
        progress.log("Stopped and deleted the cluster.");
    }
}
