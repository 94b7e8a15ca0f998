package io.trivet.simulation.node;

import io.trivet.core.limit.LimitName;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.SeededRandom;
import java.util.List;
import java.util.Optional;

/** The watches, backups and histories that run beside the clients, as far as the options ask for them. */
final class Workloads {
    private static final int LOST_REQUEST_MILLIS = 15_000;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final RunOptions options;
    private final WatchWorkload watchers = new WatchWorkload();
    private final BackupWorkload backups;
    private final SeededRandom burstRandom;
    private final Bursts bursts;
    private Optional<UndoWorkload> undo = Optional.empty();

    Workloads(NodeCluster cluster, SeededRandom random, RunOptions options, SeededRandom burstRandom) {
        this.cluster = cluster;
        this.random = random;
        this.options = options;
        this.backups = new BackupWorkload(cluster.profile(), random.fork());
        this.burstRandom = burstRandom;
        this.bursts = new Bursts(cluster, burstRandom, options);
    }

    void start() {
        if (hasBursts()) {
            bursts.sendDuringFaults();
        }
        if (options.watched()) {
            watchers.start(cluster, random);
        }
        if (options.backedUp()) {
            backups.start(cluster);
        }
        if (options.undo()) {
            undo = Optional.of(new UndoWorkload(cluster, random.fork()));
            undo.get().start();
        }
    }

    private boolean hasBursts() {
        return cluster.settings().smallLimits().hasBursts();
    }

    /** A watch that catches up may miss a damaged row. So runs with watches have no damage. */
    void addDamage() {
        if (!options.watched()) {
            cluster.disks().damageUntilHealed(random.fork());
        }
    }

    /** A lost request keeps its place until its timeout, so a few of them can fill a small limit for that long. */
    void awaitLostRequests() {
        if (isLowered(LimitName.RPC_ADDRESS_REQUESTS)) {
            cluster.runUntil(cluster.time().now() + LOST_REQUEST_MILLIS, () -> false);
        }
    }

    private boolean isLowered(LimitName limit) {
        return cluster.settings().smallLimits().ceilings().containsKey(limit);
    }

    /** Call this after the faults. */
    Optional<String> check() {
        checkWatchers();
        return cluster.invariants().violation().or(this::checkBackupCompletes);
    }

    /** Watchers must become current between the faults, or a later write would hide a lost event. */
    void runClients(long untilMillis, NodeNemesis nemesis) {
        int meanMillis = options.watched() ? random.pick(List.of(200, 800)) : 0;
        while (options.watched() && cluster.time().now() < untilMillis / 2 && isRunning()) {
            cluster.runUntil(cluster.time().now() + random.between(1, 2 * meanMillis), cluster::areClientsDone);
            cluster.setPaused(true);
            cluster.runUntil(untilMillis, nemesis::haveFaultsEnded);
            if (cluster.profile().faults().stallChance() > 0) {
                // A statement may stall for minutes.
                cluster.nodes().forEach(node -> node.process().breakConnections());
            }
            checkWatchers();
            cluster.setPaused(false);
        }
        cluster.runUntil(untilMillis, cluster::areClientsDone);
    }

    private boolean isRunning() {
        return !cluster.areClientsDone() && cluster.invariants().violation().isEmpty();
    }

    /** Call this while no client writes. */
    void checkWatchers() {
        // With fewer polls than gateways, a watcher may have to try several gateways before one is served.
        watchers.awaitCurrent(cluster, isLowered(LimitName.WATCH_POLLS) ? 120_000 : 20_000)
                .ifPresent(cluster.invariants()::report);
    }

    private Optional<String> checkBackupCompletes() {
        if (!options.backedUp()) {
            return Optional.empty();
        }
        // After a long outage, a backup copies thousands of keys one by one, and may have to wait for earlier ones.
        cluster.await(cluster.profile().hasRealLimits() ? 600_000 : 120_000, backups::isDone);
        return cluster.invariants()
                .violation()
                .or(() ->
                        Optional.of("stuck: no backup completes after healing").filter(text -> !backups.isDone()));
    }

    /** Call this after the check of the history, because these writes have no numbers in it. */
    Optional<String> checkWatchesOnHealedCluster() {
        if (!options.watched() || !cluster.profile().canCheckExpiry() || hasBursts()) {
            return Optional.empty();
        }
        watchers.stop();
        cluster.invariants().onChosenRow((key, row) -> Optional.empty());
        WatchedExpiryCheck check = new WatchedExpiryCheck(cluster, random.fork());
        check.start();
        cluster.runUntil(cluster.time().now() + WatchedExpiryCheck.DURATION_MILLIS, () -> false);
        check.stop();
        return cluster.invariants()
                .violation()
                .or(check::violation)
                .or(new QuietPrefixCheck(cluster, random.fork())::run);
    }

    /** Call this last. */
    Optional<String> checkRest(NodeNemesis nemesis) {
        watchers.stop();
        undo.ifPresent(UndoWorkload::stop);
        return new AfterLoadCheck(cluster, burstRandom, bursts, nemesis).run(options.backedUp());
    }
}
