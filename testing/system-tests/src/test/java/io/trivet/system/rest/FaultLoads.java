package io.trivet.system.rest;

import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Runs other loads while a worker is paused, or while its database fails. */
final class FaultLoads {
    static final List<ExtremeLoad> ALL = List.of(
            withPause(ContentionLoads.TRANSACTIONS).essential(),
            withPause(GroupLoads.TRANSACTIONS),
            withPause(RudeLoads.BATCHES),
            withDatabaseCrash(GroupLoads.PUTS).essential(),
            withDatabaseCrash(ContentionLoads.TRANSACTIONS));

    private static final Duration FAULT_TIMEOUT = Duration.ofMinutes(3);

    private FaultLoads() {}

    private static ExtremeLoad withPause(ExtremeLoad load) {
        return during(load, "-with-pause", (cluster, worker) -> {
            List<String> paused = List.of(worker);
            lastUntilFailover(
                    cluster,
                    worker,
                    () -> cluster.processes().pause(paused),
                    () -> cluster.processes().unpause(paused));
        });
    }

    private static ExtremeLoad withDatabaseCrash(ExtremeLoad load) {
        return during(load, "-with-database-crash", (cluster, worker) -> {
            List<String> database = List.of(ClusterUnderTest.databaseOf(worker));
            lastUntilFailover(
                    cluster,
                    worker,
                    () -> cluster.processes().kill(database),
                    () -> cluster.processes().start(database));
        });
    }

    /** This also proves that the metric counts failovers, which the loads without a fault rely on. */
    private static void lastUntilFailover(LoadedCluster cluster, String worker, Runnable start, Runnable end) {
        long before = cluster.failoversWithout(worker);
        start.run();
        try {
            TimedWait.sleep(LoadClients.FLOOD_TIME);
            TimedWait.until(
                    "waiting for a failover of " + worker,
                    ClusterRestCheck.PATIENCE,
                    () -> cluster.failoversWithout(worker) > before ? Optional.empty() : Optional.of("There is none."));
        } finally {
            end.run();
        }
    }

    /** The fault starts once the queues are full, and hits the leader of the load's group. */
    private static ExtremeLoad during(ExtremeLoad load, String suffix, BiConsumer<LoadedCluster, String> fault) {
        Consumer<LoadRun> steps = run -> {
            String leader = run.cluster().leaderOf(run.group());
            CompletableFuture<Void> faulted = CompletableFuture.runAsync(() -> {
                TimedWait.sleep(LoadClients.FLOOD_TIME.dividedBy(3));
                fault.accept(run.cluster(), leader);
            });
            try {
                load.steps().accept(run);
            } finally {
                TimedWait.join(FAULT_TIMEOUT, faulted);
            }
        };
        return ExtremeLoad.of(load.name() + suffix, steps).withFault();
    }
}
