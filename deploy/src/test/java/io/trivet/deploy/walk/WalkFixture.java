package io.trivet.deploy.walk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A real cluster, and all that is done to it and looked up during a walk through it. */
final class WalkFixture implements AutoCloseable {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(60);

    private final ProgressLog progress = new ProgressLog();
    private final ClientEventLoop loop = new ClientEventLoop();
    private final WalkHttpClient http = new WalkHttpClient(loop.vertx());
    private final CallRecorder recorder = new CallRecorder();
    private final Path logs;
    private final LocalTestCluster cluster;
    private final BulkKeys bulkKeys;
    private final SteadyLoad load;
    private final RequestFlood flood;
    private final DatabaseChecker databases;
    private final ClusterInspector inspector;

    /** @param logs where to leave what explains a failure */
    WalkFixture(int controllers, int workers, Path logs) throws IOException {
        this.logs = logs;
        cluster = new LocalTestCluster(controllers, workers);
        NodeRotation ports = new NodeRotation(cluster.nodes());
        bulkKeys = new BulkKeys(loop, http, ports, recorder);
        load = new SteadyLoad(loop, http, ports, recorder);
        flood = new RequestFlood(
                loop,
                new WalkHttpClient(
                        loop.vertx(), RequestFlood.CONNECTIONS_PER_NODE, WalkHttpClient.RESPONSE_TIMEOUT_MILLIS),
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

    WalkHttpClient http() {
        return http;
    }

    void log(String format, Object... arguments) {
        progress.log(format, arguments);
    }

    // ---------------------------------------------------------------- steps

    void run(Runnable steps) throws IOException {
        try {
            steps.run();
        } catch (AssertionError | RuntimeException e) {
            log("FAILED: %s", e.getMessage());
            cluster.saveDiagnostics(logs);
            recorder.save(logs.resolve("history"));
            log("What the processes say of it is in %s, and so is what the clients saw.", logs.toAbsolutePath());
            throw e;
        }
    }

    void start(String what) {
        long startNanos = System.nanoTime();
        cluster.start();
        log("%s: serves after %.1f s.", what, ProgressLog.secondsSince(startNanos));
    }

    void writeThroughEveryPort() {
        log("Written through all %d ports: %s.", cluster.nodes().size(), bulkKeys.write());
        databases.awaitThreeReplicas(BulkKeys.PREFIX, bulkKeys.values());
        log("Every key is on exactly three workers, equal in stamp and value.");
        awaitEqualReplicas();
    }

    /** Ten times what it can carry, with no load besides. */
    void flood() {
        double capacity = flood.measureCapacity();
        log("Carries %,.0f requests a second.", capacity);
        log("Flooded: %s.", flood.run(RequestFlood.OVERLOAD_FACTOR * capacity));
    }

    /** With nothing under way, for every write changes the digests, and so does every move. */
    void awaitEqualReplicas() {
        long startNanos = System.nanoTime();
        inspector.awaitSettled();
        databases.awaitEqualDigests(inspector.partitions());
        log(
                "All copies are where they should be, and equal by digest; that took %.1f s.",
                ProgressLog.secondsSince(startNanos));
    }

    /** With no load. */
    void assertNothingLost() {
        load.assertNoWriteLost();
        log("Of the load nothing is lost: %s.", load.writeTotals());
        log("Of the other keys nothing is lost: read %s.", bulkKeys.read());
    }

    void assertLinearizable() {
        log("As the simulation's checker has it: %s.", recorder.assertLinearizable(CHECK_TIMEOUT));
    }

    @Override
    public void close() {
        http.close();
        loop.close();
        cluster.close();
        log("Ended and removed.");
    }
}
