package io.trivet.system;

import io.trivet.api.ClusterStatus;
import io.trivet.fixture.TestRun;
import io.trivet.support.StallMonitor;
import io.trivet.system.chaos.DrainFaults;
import io.trivet.system.check.ClientSeconds;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.load.BulkKeys;
import io.trivet.system.load.SteadyLoad;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Loses, replaces, adds and removes workers under load. */
class HealingIT {
    /** Long enough to start PostgreSQL and a node on a busy machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final int REPLICAS = 3;
    /** The fraction by which a worker's replica count may differ from the average. */
    private static final double TOLERANCE = 0.1;

    private final ExecutorService commands = Executors.newSingleThreadExecutor();
    private ClusterFixture fixture;
    private SteadyLoad load;
    private LocalTestCluster cluster;
    private StallMonitor jvmStalls;
    private final List<String> slowDisk = new CopyOnWriteArrayList<>();
    private StallMonitor disk;
    private long startNanos;

    @BeforeEach
    void open() throws IOException {
        fixture = new ClusterFixture(2, 4, Path.of("target", "healing-logs"));
        load = fixture.load();
        cluster = fixture.cluster();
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
        fixture.close();
    }

    @Test
    void healsGrowsAndShrinksWhileItServes() throws IOException {
        fixture.run(() -> {
            fixture.start("Starting a new cluster in " + cluster.location());
            fixture.writeThroughEveryNode();
            startNanos = System.nanoTime();
            slowDisk.clear();
            load.start();
            load.awaitEveryKeyServed();
            loseWorker();
            if (!TestRun.SHORT) {
                replaceWorker();
                growByTwo();
                shrinkByTwo();
            }
            load.awaitEveryKeyServed();
            ClientSeconds.Summary seconds = load.seconds().summarize(startNanos, System.nanoTime());
            fixture.log("Total: %s.", seconds);
            fixture.log("Disk stalls: %s.", slowDisk);
            load.stop();
            fixture.assertNothingLost();
            fixture.awaitEqualReplicas();
            fixture.databases()
                    .awaitThreeReplicas(BulkKeys.PREFIX, fixture.bulkKeys().values());
            fixture.log("Every key is on exactly three workers, with the same stamp and value.");
            fixture.assertLinearizable();
            // The short form has so few seconds that one stall of the machine would exceed the allowed share.
            if (!TestRun.SHORT) {
                seconds.assertAvailable();
            }
        });
    }

    private void loseWorker() {
        change("w2 and its database lost permanently", List.of("w1", "w3", "w4"), () -> {
            load.nodeDown(cluster.node("w2"));
            cluster.lose("w2");
        });
    }

    private void replaceWorker() {
        int old = number("w2");
        change("w2 replaced by an empty worker", List.of("w1", "w2", "w3", "w4"), () -> {
            cluster.replace("w2");
            load.nodeUp(cluster.node("w2"));
        });
        int now = number("w2");
        boolean retired = fixture.inspector().status().workers().stream()
                .noneMatch(worker -> worker.storage().number() == old && isMember(worker));
        if (now == old || !retired) {
            throw new GuaranteeViolation(
                    "Expected worker %d to be removed and w2 to have a new number, found %s.",
                    old, fixture.inspector().status().workers());
        }
        fixture.log("w2 is now worker %d. Worker %d was removed.", now, old);
    }

    private int number(String worker) {
        return fixture.inspector()
                .status()
                .worker(worker)
                .filter(HealingIT::isMember)
                .map(member -> member.storage().number())
                .orElseThrow(() -> new GuaranteeViolation("Expected a worker %s, found none.", worker));
    }

    private static boolean isMember(ClusterStatus.Node worker) {
        return worker.storage().number() >= 0 && !worker.storage().membership().equals("removed");
    }

    private void growByTwo() {
        change("two workers added", List.of("w1", "w2", "w3", "w4", "w5", "w6"), () -> {
            load.nodeUp(cluster.add());
            load.nodeUp(cluster.add());
        });
    }

    private void shrinkByTwo() {
        // w1 is a map voter, and w6 is not.
        List<String> leavers = List.of("w1", "w6");
        DrainFaults drains = new DrainFaults(fixture.loop(), fixture.http(), cluster, fixture.inspector());
        change(
                "w1 and w6 drained",
                List.of("w2", "w3", "w4", "w5"),
                () -> leavers.forEach(leaver -> drains.sendCommand(leaver, "drain")));
        for (String leaver : leavers) {
            NodeUnderTest node = cluster.node(leaver);
            load.nodeDown(node);
            cluster.remove(leaver);
            load.nodeRemoved(node);
        }
        fixture.log("w1 and w6 removed.");
        load.awaitEveryKeyServed();
    }

    /**
     * Runs the command, kills the active controller while partitions are moving, and waits for rebalancing to finish.
     *
     * @param workers the workers that must share the replicas evenly afterwards
     */
    private void change(String what, List<String> workers, Runnable command) {
        load.resetStatistics();
        JsonArray before = fixture.inspector().partitions();
        String activeController =
                fixture.inspector().status().activeController().orElseThrow();
        long since = System.nanoTime();
        CompletableFuture<Void> commandDone = CompletableFuture.runAsync(command, commands);
        killWhileMoving(activeController);
        TimedWait.join(TIMEOUT, commandDone);
        TimedWait.until("rebalancing with " + what, TIMEOUT, () -> {
            load.check();
            return fixture.inspector().statuses().stream()
                    .flatMap(status ->
                            ClusterInspector.remainingWork(status).or(() -> imbalance(status, workers)).stream())
                    .findFirst();
        });
        double seconds = ProgressLog.secondsSince(since);
        fixture.databases()
                .awaitThreeReplicas(BulkKeys.PREFIX, fixture.bulkKeys().values());
        fixture.log(
                "With %s: rebalanced after %.1f s, every key on exactly three workers after %.1f s; %s.",
                what,
                seconds,
                ProgressLog.secondsSince(since),
                ClusterInspector.describeMoves(before, fixture.inspector().partitions()));
        cluster.run("start", activeController);
        load.nodeUp(cluster.node(activeController));
        load.awaitEveryKeyServed();
        fixture.log("During the change: %s; %s.", load.summary(), load.seconds().summarize(since, System.nanoTime()));
    }

    private void killWhileMoving(String activeController) {
        TimedWait.untilPromptly("waiting for rebalancing to start", TIMEOUT, () -> {
            load.check();
            return fixture.inspector().statuses().stream()
                            .anyMatch(status -> status.partitions().moving() > 0)
                    ? Optional.empty()
                    : Optional.of("No partition is moving.");
        });
        load.nodeDown(cluster.node(activeController));
        cluster.killDirectly(activeController);
        long killed = System.nanoTime();
        ClusterStatus status = fixture.inspector().status();
        fixture.log(
                "Killed the active controller %s with %d partitions moving and %d waiting.",
                activeController,
                status.partitions().moving(),
                status.partitions().waiting());
        TimedWait.until(
                "waiting for another active controller",
                TIMEOUT,
                () -> fixture.inspector()
                        .status()
                        .activeController()
                        .filter(activeController::equals)
                        .map(same -> "It is still " + same + "."));
        fixture.log(
                "Active controller after %.1f s: %s.",
                ProgressLog.secondsSince(killed),
                fixture.inspector().status().activeController().orElse("none yet"));
    }

    private static Optional<String> imbalance(ClusterStatus status, List<String> workers) {
        double expected = (double) REPLICAS * status.partitions().count() / workers.size();
        return status.workers().stream()
                .filter(HealingIT::isMember)
                .filter(worker -> workers.contains(worker.name())
                        ? Math.abs(worker.storage().replicas() - expected) > expected * TOLERANCE
                        : worker.storage().replicas() > 0)
                .findFirst()
                .map(worker -> "%s has %d replicas according to %s"
                        .formatted(worker.name(), worker.storage().replicas(), status.answeredBy()));
    }
}
