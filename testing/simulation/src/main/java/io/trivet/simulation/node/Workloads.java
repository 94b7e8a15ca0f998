package io.trivet.simulation.node;

import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.SeededRandom;
import java.util.Optional;

/** The watches, backups and histories that run beside the clients, as far as the options ask for them. */
final class Workloads {
    private final NodeCluster cluster;
    private final SeededRandom random;
    private final RunOptions options;
    private final WatchWorkload watchers = new WatchWorkload();
    private final BackupWorkload backups;

    Workloads(NodeCluster cluster, SeededRandom random, RunOptions options) {
        this.cluster = cluster;
        this.random = random;
        this.options = options;
        this.backups = new BackupWorkload(cluster.profile(), random.fork());
    }

    void start() {
        if (options.watched()) {
            watchers.start(cluster, random);
        }
        if (options.backedUp()) {
            backups.start(cluster);
        }
        if (options.undo()) {
            new UndoWorkload(cluster, random.fork()).start();
        }
    }

    /** A watch that catches up may miss a damaged row. So runs with watches have no damage. */
    void addDamage() {
        if (!options.watched()) {
            cluster.disks().damageUntilHealed(random.fork());
        }
    }

    /** Call this after the faults. */
    Optional<String> check() {
        cluster.await(20_000, watchers::isDone);
        return cluster.invariants().violation().or(watchers::difference).or(this::checkBackupCompletes);
    }

    private Optional<String> checkBackupCompletes() {
        if (!options.backedUp()) {
            return Optional.empty();
        }
        cluster.await(120_000, backups::isDone);
        return cluster.invariants()
                .violation()
                .or(() ->
                        Optional.of("stuck: no backup completes after healing").filter(text -> !backups.isDone()));
    }

    /** Call this after the check of the history, because these writes have no numbers in it. */
    Optional<String> checkWatchesOnHealedCluster() {
        if (!options.watched() || !cluster.profile().canCheckExpiry()) {
            return Optional.empty();
        }
        watchers.stop();
        cluster.invariants().onChosenRow((key, row) -> Optional.empty());
        WatchedExpiryCheck check = new WatchedExpiryCheck(cluster, random.fork());
        check.start();
        cluster.runUntil(cluster.time().now() + WatchedExpiryCheck.DURATION_MILLIS, () -> false);
        return cluster.invariants()
                .violation()
                .or(check::violation)
                .or(new QuietPrefixCheck(cluster, random.fork())::run);
    }
}
