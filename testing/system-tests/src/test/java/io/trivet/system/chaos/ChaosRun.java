package io.trivet.system.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.check.BankLedger;
import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.DatabaseChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.load.NodeRotation;
import io.trivet.system.support.ProgressLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Runs clients against a real cluster under random faults, then verifies their history and the stored data. */
public final class ChaosRun implements AutoCloseable {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(240);
    /** The longest time that a client waits for a paused node. */
    private static final int LONG_TIMEOUT_MILLIS = 2_000;

    private static final int SHORT_TIMEOUT_MILLIS = 600;

    private static final int CONNECTIONS_PER_NODE = 32;

    // A run with fewer successes for each minute of faults has checked too little of the bank.
    private static final int MIN_TRANSFERS = 100;
    private static final int MIN_READS = 5;
    private static final int MIN_BACKUPS = 2;

    private final ProgressLog progress = new ProgressLog();
    private final ClientEventLoop loop = new ClientEventLoop();
    private final TestHttpClient http = new TestHttpClient(loop.vertx(), CONNECTIONS_PER_NODE, LONG_TIMEOUT_MILLIS);
    private final TestHttpClient shortTimeoutHttp =
            new TestHttpClient(loop.vertx(), CONNECTIONS_PER_NODE, SHORT_TIMEOUT_MILLIS);
    private final CallRecorder recorder = new CallRecorder();
    private final ClusterUnderTest target;
    private final long seed;
    private final Path logs;
    private final ChaosLoad load;
    private final BankLoad bank;
    private final BankBackups backups;
    private final DatabaseChecker databases;
    private final ClusterInspector inspector;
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
        NodeRotation nodes = new NodeRotation(target.nodes());
        load = new ChaosLoad(loop, http, shortTimeoutHttp, nodes, recorder, random.split());
        databases = new DatabaseChecker(loop.vertx(), target);
        inspector = new ClusterInspector(loop, http, target);
        Optional<MembershipFaults> membership =
                resizable.map(cluster -> new MembershipFaults(cluster, load, inspector));
        ChaosFaultGenerator faults = new ChaosFaultGenerator(
                target, new DrainFaults(loop, http, target, inspector), membership, random.split());
        scheduler = new ChaosScheduler(faults, inspector, progress, random.split());
        bank = load.createBank(random.split());
        backups = new BankBackups(loop.vertx(), nodes, progress);
    }

    public void run(Duration time) throws IOException {
        progress.log("Chaos for %d s, seed %d, in %s.", time.toSeconds(), seed, target.location());
        try {
            target.start();
            progress.log(
                    "The cluster is ready. Network faults: %s. Clock jumps: %s.",
                    target.network().isPresent() ? "on" : "off", target.clocks().isPresent() ? "on" : "off");
            bank.start();
            backups.start();
            load.start();
            scheduler.run(time, this::check, () -> hasCheckedEnough(time));
            progress.log("All faults are repaired: %s.", load.summary());
            progress.log("The bank: %s; %d backups.", bank.counts(), backups.checked());
            boolean enough = hasCheckedEnough(time);
            String history = verify();
            assertTrue(enough, "Too few transfers, reads or backups of the bank succeeded during the faults.");
            progress.log("PASSED with seed %d: %s.", seed, history);
        } catch (AssertionError | RuntimeException e) {
            progress.log("FAILED with seed %d: %s", seed, e.getMessage());
            target.saveDiagnostics(logs);
            recorder.save(logs.resolve("history"));
            progress.log("The logs and the call history are in %s.", logs.toAbsolutePath());
            throw e;
        }
    }

    private void check() {
        load.check();
        bank.check();
        backups.check();
    }

    private boolean hasCheckedEnough(Duration time) {
        BankLoad.Counts counts = bank.counts();
        return counts.transfers() >= MIN_TRANSFERS * time.toMinutes()
                && counts.reads() >= MIN_READS * time.toMinutes()
                && backups.checked() >= MIN_BACKUPS * time.toMinutes();
    }

    /**
     * The cluster must recover under load. Its databases are compared after the clients have stopped. Returns a summary
     * of the history.
     */
    private String verify() {
        inspector.awaitSettled();
        check();
        load.stop();
        backups.stop();
        bank.stop();
        load.writeAll();
        Map<String, String> values = load.readAll();
        Map<String, String> balances = bank.verify();
        inspector.awaitSettled();
        databases.awaitEqualDigests(inspector.partitions());
        databases.awaitThreeReplicas(ChaosLoad.PREFIX, values);
        databases.awaitThreeReplicas(BankLedger.ACCOUNT_PREFIX, balances);
        progress.log("%,d keys exist, each on exactly three workers. All replica digests match.", values.size());
        progress.log("Faults: %s.", new TreeMap<>(scheduler.counts()));
        return recorder.assertLinearizable(CHECK_TIMEOUT);
    }

    @Override
    public void close() {
        backups.close();
        http.close();
        shortTimeoutHttp.close();
        loop.close();
        target.close();
        progress.log("Stopped and deleted the cluster.");
    }
}
