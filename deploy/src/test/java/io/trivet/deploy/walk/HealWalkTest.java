package io.trivet.deploy.walk;

import io.trivet.deploy.tools.StallMonitor;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Run by deploy/walk heal. */
@Tag("walk")
class HealWalkTest {
    /** A command may take as long as a start of PostgreSQL and of a node on a busy machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final int REPLICAS = 3;
    /** A share may be smaller or larger than the others by so much. */
    private static final double TOLERANCE = 0.1;

    private final ExecutorService commands = Executors.newSingleThreadExecutor();
    private WalkFixture walk;
    private SteadyLoad load;
    private LocalTestCluster cluster;
    private StallMonitor jvmStalls;
    private final List<String> slowDisk = new CopyOnWriteArrayList<>();
    private StallMonitor disk;
    private long startNanos;

    @BeforeEach
    void open() throws IOException {
        walk = new WalkFixture(2, 4, Path.of("target", "heal-logs"));
        load = walk.load();
        cluster = walk.cluster();
        jvmStalls = StallMonitor.ofJvm(load.seconds()::stalled);
        disk = StallMonitor.ofDisk(this::slowDisk);
    }

    private void slowDisk(long from, long until) {
        slowDisk.add("%d ms in second %d"
                .formatted(
                        TimeUnit.NANOSECONDS.toMillis(until - from),
                        TimeUnit.NANOSECONDS.toSeconds(from - startNanos)));
    }

    @AfterEach
    void close() {
        commands.shutdownNow();
        jvmStalls.close();
        disk.close();
        walk.close();
    }

    @Test
    void healsGrowsAndShrinksWhileItServes() throws IOException {
        walk.run(() -> {
            walk.start("Starting a new cluster in " + cluster.location());
            walk.writeThroughEveryPort();
            startNanos = System.nanoTime();
            load.start();
            load.awaitEveryKeyServed();
            loseWorker();
            replaceWorker();
            growByTwo();
            shrinkByTwo();
            load.awaitEveryKeyServed();
            ClientSeconds.Summary seconds = load.seconds().summarize(startNanos, System.nanoTime());
            walk.log("In all: %s.", seconds);
            walk.log("The disk took long to write a byte down: %s.", slowDisk);
            load.stop();
            walk.assertNothingLost();
            walk.awaitEqualReplicas();
            walk.databases().awaitThreeReplicas(BulkKeys.PREFIX, walk.bulkKeys().values());
            walk.log("Every key is on exactly three workers, equal in stamp and value.");
            walk.assertLinearizable();
            seconds.assertAvailable();
        });
    }

    // ---------------------------------------------------------------- steps

    private void loseWorker() {
        change("w2 and its database killed for good", List.of("w1", "w3", "w4"), () -> {
            load.nodeDown(cluster.node("w2"));
            cluster.lose("w2");
        });
    }

    private void replaceWorker() {
        int old = number("w2");
        change("w2 replaced by an empty one", List.of("w1", "w2", "w3", "w4"), () -> {
            cluster.replace("w2");
            load.nodeUp(cluster.node("w2"));
        });
        int now = number("w2");
        boolean retired = walk.inspector().status().workers().stream()
                .noneMatch(worker -> worker.number() == old && !worker.isRemoved());
        if (now == old || !retired) {
            throw new GuaranteeViolation(
                    "Expected w2 to be another worker than number %d, and that one to be removed; found %s.",
                    old, walk.inspector().status().workers());
        }
        walk.log("It is number %d now, and number %d is no more.", now, old);
    }

    private int number(String worker) {
        return walk.inspector()
                .status()
                .worker(worker)
                .map(ReportedStatus.Worker::number)
                .orElseThrow(() -> new GuaranteeViolation("Expected a worker %s, found none.", worker));
    }

    private void growByTwo() {
        change("two workers added", List.of("w1", "w2", "w3", "w4", "w5", "w6"), () -> {
            load.nodeUp(cluster.add());
            load.nodeUp(cluster.add());
        });
    }

    private void shrinkByTwo() {
        // One that keeps the map, and one that does not.
        List<String> leavers = List.of("w1", "w6");
        change(
                "w1 and w6 drained",
                List.of("w2", "w3", "w4", "w5"),
                () -> cluster.run("drain", "-d", leavers.get(0), leavers.get(1)));
        for (String leaver : leavers) {
            NodeUnderTest node = cluster.node(leaver);
            load.nodeDown(node);
            cluster.remove(leaver);
            load.nodeRemoved(node);
        }
        walk.log("w1 and w6 removed.");
        load.awaitEveryKeyServed();
    }

    // ---------------------------------------------------------------- a change

    /**
     * Begins it, kills the active controller while partitions move, and waits until they are where they should be.
     *
     * @param workers the workers that then have equal shares of all there is
     */
    private void change(String what, List<String> workers, Runnable command) {
        load.resetStatistics();
        JsonArray before = walk.inspector().partitions();
        String activeController = walk.inspector().status().activeController().orElseThrow();
        long since = System.nanoTime();
        CompletableFuture<Void> commandDone = CompletableFuture.runAsync(command, commands);
        killWhileMoving(activeController);
        awaitCommand(commandDone);
        Waits.until(what + ", and equal shares", TIMEOUT, () -> {
            load.check();
            return walk.inspector().statuses().stream()
                    .flatMap(status -> status.unsettled().or(() -> imbalance(status, workers)).stream())
                    .findFirst();
        });
        double seconds = ProgressLog.secondsSince(since);
        walk.databases().awaitThreeReplicas(BulkKeys.PREFIX, walk.bulkKeys().values());
        walk.log(
                "With %s: as it should be after %.1f s, every key on exactly three workers after %.1f s; %s.",
                what,
                seconds,
                ProgressLog.secondsSince(since),
                ClusterInspector.describeMoves(before, walk.inspector().partitions()));
        cluster.run("start", activeController);
        load.nodeUp(cluster.node(activeController));
        load.awaitEveryKeyServed();
        walk.log("Meanwhile %s; %s.", load.summary(), load.seconds().summarize(since, System.nanoTime()));
    }

    private void killWhileMoving(String activeController) {
        Waits.untilPromptly("partitions that move", TIMEOUT, () -> {
            load.check();
            return walk.inspector().statuses().stream().anyMatch(status -> status.moving() > 0)
                    ? Optional.empty()
                    : Optional.of("None does.");
        });
        load.nodeDown(cluster.node(activeController));
        cluster.killDirectly(activeController);
        long killed = System.nanoTime();
        ReportedStatus status = walk.inspector().status();
        walk.log(
                "The active controller %s killed while %d partitions move and %d wait.",
                activeController, status.moving(), status.waiting());
        Waits.until(
                "another active controller",
                TIMEOUT,
                () -> walk.inspector()
                        .status()
                        .activeController()
                        .filter(activeController::equals)
                        .map(same -> "It is still " + same + "."));
        walk.log(
                "Another keeps the map after %.1f s: %s.",
                ProgressLog.secondsSince(killed),
                walk.inspector().status().activeController().orElse("nobody yet"));
    }

    private static void awaitCommand(CompletableFuture<Void> commandDone) {
        try {
            commandDone
                    .orTimeout(TIMEOUT.toSeconds(), java.util.concurrent.TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof AssertionError error ? error : new AssertionError(e.getCause());
        }
    }

    private static Optional<String> imbalance(ReportedStatus status, List<String> workers) {
        double expected = (double) REPLICAS * status.partitions() / workers.size();
        return status.workers().stream()
                .filter(worker -> !worker.isRemoved())
                .filter(worker -> workers.contains(worker.name())
                        ? Math.abs(worker.replicas() - expected) > expected * TOLERANCE
                        : worker.replicas() > 0)
                .findFirst()
                .map(worker -> "%s has %d replicas according to %s"
                        .formatted(
                                worker.name(), worker.replicas(), status.from().name()));
    }
}
