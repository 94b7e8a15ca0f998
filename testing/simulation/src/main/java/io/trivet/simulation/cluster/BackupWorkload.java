package io.trivet.simulation.cluster;

import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupRequestHandler;
import io.trivet.core.backup.BackupSettings;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.simulation.run.SeededRandom;
import java.util.Optional;
import java.util.function.Supplier;

/** Adds backups and restores to a run. Their pages and memory are tiny, so that they take many steps and overflow. */
final class BackupWorkload {
    /** A backup never ends if its gateway restarts, so the next one does not wait for it. */
    private static final int MAX_INTERVAL_MILLIS = 500;

    private final SeededRandom random;
    private final BackupSettings settings;
    private final long outdatedBytes;
    private long lastFloor;
    private boolean completeAfterHealing;

    BackupWorkload(SeededRandom random) {
        this.random = random;
        this.settings =
                new BackupSettings(random.between(1, 3), 60, random.between(10, 80), random.between(5, 100), 10, 1_000);
        this.outdatedBytes = random.oneIn(5) ? 400 : BackupRequestHandler.DEFAULT_OUTDATED_BYTES;
    }

    BackupRequestHandler newRequestHandler(Scheduler scheduler, Supplier<Optional<LaneReplicas>> replicas) {
        return new BackupRequestHandler(scheduler, replicas, outdatedBytes);
    }

    void start(SimCluster cluster) {
        if (completeAfterHealing) {
            return;
        }
        SimGateway gateway = cluster.pickGateway(random);
        boolean healed = cluster.isHealed();
        if (gateway.isReady()) {
            SimBackup backup = new SimBackup(cluster, gateway, settings);
            gateway.time().deliver(() -> {
                if (random.oneIn(6)) {
                    backup.raiseFencingFloor(lastFloor += 1_000);
                } else {
                    backup.run(random).onSuccess(checked -> completeAfterHealing |= healed);
                }
            });
        }
        // Runs with transactions last longer, and would spend most of their time on backups.
        int factor = cluster.transactions().isPresent() ? 3 : 1;
        cluster.time().schedule(random.below(factor * MAX_INTERVAL_MILLIS), () -> start(cluster));
    }

    boolean isDone() {
        return completeAfterHealing;
    }
}
