package io.trivet.simulation.node;

import io.trivet.core.backup.BackupSettings;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;

/** Adds backups and restores to a run. Their pages are tiny, so that they take many steps. */
final class BackupWorkload {
    /** A backup never ends if its gateway restarts, so the next one does not wait for it. */
    private static final int MAX_INTERVAL_MILLIS = 500;

    private final SeededRandom random;
    private final BackupSettings settings;
    private final int intervalMillis;
    private long lastFloor;
    private boolean completeAfterHealing;

    BackupWorkload(RunProfile profile, SeededRandom random) {
        this.random = random;
        this.intervalMillis = profile.times().stretch() * MAX_INTERVAL_MILLIS;
        this.settings = drawSettings(profile, random);
    }

    static BackupSettings drawSettings(RunProfile profile, SeededRandom random) {
        BackupSettings quick =
                new BackupSettings(random.between(1, 3), 60, random.between(10, 80), random.between(5, 100), 10, 1_000);
        return profile.hasRealLimits() ? withRealTimes(quick.pageKeys()) : quick;
    }

    private static BackupSettings withRealTimes(int pageKeys) {
        BackupSettings real = BackupSettings.DEFAULTS;
        return new BackupSettings(
                pageKeys,
                real.requestTimeoutMillis(),
                real.roundMillis(),
                real.holdMillis(),
                real.pauseMillis(),
                real.patienceMillis());
    }

    void start(NodeCluster cluster) {
        if (completeAfterHealing) {
            return;
        }
        SimNode gateway = cluster.pickGateway(random);
        boolean healed = cluster.isHealed();
        if (gateway.process().hasMap()) {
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
        cluster.time().schedule(random.below(factor * intervalMillis), () -> start(cluster));
    }

    boolean isDone() {
        return completeAfterHealing;
    }
}
