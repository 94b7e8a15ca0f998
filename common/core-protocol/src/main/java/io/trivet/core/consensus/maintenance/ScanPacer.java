package io.trivet.core.consensus.maintenance;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.limit.LimitRegistry;
import io.vertx.core.Future;
import java.util.function.IntFunction;

/** Paces the scans of all leaders in a lane. */
public final class ScanPacer {
    private static final int DUE_SPEEDUP = 10;

    private final Scheduler scheduler;
    private final ConsensusSettings.Cooldown scrubCooldown;
    private final ScanThrottle syncs;
    private final ScanThrottle comparisons;
    private long operations;
    private int runningSweeps;
    private int awaitedComparisons;
    private long scrubEndMillis;
    private long scrubPauseMillis;

    public ScanPacer(Scheduler scheduler, LimitRegistry limits, ConsensusSettings.Cooldown scrubCooldown) {
        this.scheduler = scheduler;
        this.scrubCooldown = scrubCooldown;
        this.scrubEndMillis = scheduler.nowMillis();
        this.syncs = new ScanThrottle(scheduler, limits, () -> operations, () -> false);
        this.comparisons = new ScanThrottle(scheduler, limits, () -> operations, () -> awaitedComparisons > 0);
    }

    /** Scans slow down while the lane serves operations. */
    public void countOperation() {
        operations++;
    }

    void dropEndedScans() {
        syncs.dropEnded();
        comparisons.dropEnded();
    }

    /** Runs one page of a sweep, and tells it how many sweeps share the lane, including itself. */
    Future<Void> sweep(IntFunction<Future<Void>> page) {
        return Future.succeededFuture(++runningSweeps).compose(page::apply).andThen(done -> runningSweeps--);
    }

    /** Compares without pauses, because the purges would otherwise fall behind the client that deletes the keys. */
    Future<Boolean> compareForPurges(AntiEntropy antiEntropy) {
        awaitedComparisons++;
        return antiEntropy.run().andThen(done -> awaitedComparisons--);
    }

    /** The partitions that are due have a shorter pause, so they also go before all others. */
    boolean mayScrub(boolean isDue) {
        long pauseMillis = isDue ? scrubPauseMillis / DUE_SPEEDUP : scrubPauseMillis;
        return scheduler.nowMillis() - scrubEndMillis >= pauseMillis && comparisons.isIdle();
    }

    void pauseScrubsAfter(long workMillis) {
        scrubEndMillis = scheduler.nowMillis();
        scrubPauseMillis = scrubCooldown.millisAfter(workMillis);
    }

    /** Syncs have their own throttle, so that a joining replica that hangs delays no verification. */
    ScanThrottle syncs() {
        return syncs;
    }

    ScanThrottle comparisons() {
        return comparisons;
    }
}
