package io.trivet.core.consensus.maintenance;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusSettings;

/** Paces the scans of all leaders in a lane. */
public final class ScanPacer {
    private final Scheduler scheduler;
    private final ConsensusSettings.Cooldown scrubCooldown;
    private final ScanThrottle syncs;
    private final ScanThrottle comparisons;
    private long operations;
    private long nextScrubMillis;

    public ScanPacer(Scheduler scheduler, ConsensusSettings.Cooldown scrubCooldown) {
        this.scheduler = scheduler;
        this.scrubCooldown = scrubCooldown;
        this.syncs = new ScanThrottle(scheduler, () -> operations);
        this.comparisons = new ScanThrottle(scheduler, () -> operations);
    }

    /** Scans slow down while the lane serves operations. */
    public void countOperation() {
        operations++;
    }

    void dropEndedScans() {
        syncs.dropEnded();
        comparisons.dropEnded();
    }

    boolean mayScrub() {
        return scheduler.nowMillis() >= nextScrubMillis && comparisons.isIdle();
    }

    void pauseScrubsAfter(long workMillis) {
        nextScrubMillis = Math.max(nextScrubMillis, scheduler.nowMillis() + scrubCooldown.millisAfter(workMillis));
    }

    /** Syncs have their own throttle, so that a joining replica that hangs delays no verification. */
    ScanThrottle syncs() {
        return syncs;
    }

    ScanThrottle comparisons() {
        return comparisons;
    }
}
