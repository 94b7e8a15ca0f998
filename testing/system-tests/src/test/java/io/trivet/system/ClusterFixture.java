package io.trivet.system;

import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.DatabaseChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.load.BulkKeys;
import io.trivet.system.load.NodeRotation;
import io.trivet.system.load.RequestFlood;
import io.trivet.system.load.SteadyLoad;
import io.trivet.system.support.ProgressLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The cluster, clients and checks that the system tests share. */
final class ClusterFixture implements AutoCloseable {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(60);

    private final ProgressLog progress = new ProgressLog();
    private final ClientEventLoop loop = new ClientEventLoop();
    private final TestHttpClient http = new TestHttpClient(loop.vertx());
    private final CallRecorder recorder = new CallRecorder();
    private final Path logs;
    private final LocalTestCluster cluster;
    private final BulkKeys bulkKeys;
    private final SteadyLoad load;
    private final RequestFlood flood;
    private final DatabaseChecker databases;
    private final ClusterInspector inspector;

    /**
     * @param logs the directory for diagnostics after a failure
     */
    ClusterFixture(int controllers, int workers, Path logs) throws IOException {
        this(new LocalTestCluster(controllers, workers), logs);
    }

    ClusterFixture(LocalTestCluster cluster, Path logs) {
        this.logs = logs;
        this.cluster = cluster;
        NodeRotation ports = new NodeRotation(cluster.nodes());
        bulkKeys = new BulkKeys(loop, http, ports, recorder);
        load = new SteadyLoad(loop, http, ports, recorder);
        flood = new RequestFlood(
                loop,
                new TestHttpClient(
                        loop.vertx(), RequestFlood.CONNECTIONS_PER_NODE, TestHttpClient.RESPONSE_TIMEOUT_MILLIS),
                ports);
        databases = new DatabaseChecker(loop.vertx(), cluster);
        inspector = new ClusterInspector(loop, http, cluster);
    }

    LocalTestCluster cluster() {
        return cluster;
    }

    BulkKeys bulkKeys() {
        return bulkKeys;
    }

    SteadyLoad load() {
        return load;
    }

    DatabaseChecker databases() {
        return databases;
    }

    ClusterInspector inspector() {
        return inspector;
    }

    ClientEventLoop loop() {
        return loop;
    }

    TestHttpClient http() {
        return http;
    }

    void log(String format, Object... arguments) {
        progress.log(format, arguments);
    }

    interface Steps {
        void run() throws IOException;
    }

    void run(Steps steps) throws IOException {
        try {
            steps.run();
        } catch (AssertionError | IOException | RuntimeException e) {
            log("FAILED: %s", e.getMessage());
            cluster.saveDiagnostics(logs);
            recorder.save(logs.resolve("history"));
            log("The logs and the call history are in %s.", logs.toAbsolutePath());
            throw e;
        }
    }

    void start(String what) {
        long startNanos = System.nanoTime();
        cluster.start();
        log("%s: ready after %.1f s.", what, ProgressLog.secondsSince(startNanos));
    }

    void writeThroughEveryNode() {
        log("Wrote the bulk keys through all %d nodes: %s.", cluster.nodes().size(), bulkKeys.write());
        databases.awaitThreeReplicas(BulkKeys.PREFIX, bulkKeys.values());
        log("Every key is on exactly three workers, with the same stamp and value.");
        awaitEqualReplicas();
    }

    /** Sends ten times the measured capacity. The steady load must be stopped. */
    void flood() {
        double capacity = flood.measureCapacity();
        log("Capacity: %,.0f requests per second.", capacity);
        log("Flooded: %s.", flood.run(RequestFlood.OVERLOAD_FACTOR * capacity));
    }

    /** The load must be stopped, because every write changes the digests. */
    void awaitEqualReplicas() {
        long startNanos = System.nanoTime();
        inspector.awaitSettled();
        databases.awaitEqualDigests(inspector.partitions(), true);
        log("All replicas are in place and their digests match after %.1f s.", ProgressLog.secondsSince(startNanos));
    }

    /** The load must be stopped. */
    void assertNothingLost() {
        load.assertNoWriteLost();
        log("No write of the load was lost: %s.", load.writeTotals());
        log("No bulk key was lost: read %s.", bulkKeys.read());
    }

    void assertLinearizable() {
        log("History checked: %s.", recorder.assertLinearizable(CHECK_TIMEOUT));
    }

    @Override
    public void close() {
        http.close();
        loop.close();
        cluster.close();
        log("Stopped and deleted the cluster.");
    }
}
