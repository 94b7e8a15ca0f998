package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaEnvironment;

/** The batching, throttles and memory budget that all leaders of a lane share. */
public final class SharedLeaderResources {
    private final ReplicaEnvironment env;
    private final ReadConfirmationBatcher confirmationBatcher;
    private final ScanThrottle syncThrottle;
    private final ScanThrottle scanThrottle;
    private final KeyCacheBudget cacheBudget;
    private final LargeLockThrottle largeLocks;
    private long operations;
    private long nextScrubMillis;

    public SharedLeaderResources(ReplicaEnvironment env) {
        this.env = env;
        this.confirmationBatcher = new ReadConfirmationBatcher(env);
        this.syncThrottle = new ScanThrottle(env.scheduler(), () -> operations);
        this.scanThrottle = new ScanThrottle(env.scheduler(), () -> operations);
        this.cacheBudget = new KeyCacheBudget(env.settings().limits());
        this.largeLocks = new LargeLockThrottle(env.scheduler());
    }

    ReplicaEnvironment env() {
        return env;
    }

    ReadConfirmationBatcher confirmationBatcher() {
        return confirmationBatcher;
    }

    void countOperation() {
        operations++;
    }

    boolean mayScrub() {
        return env.scheduler().nowMillis() >= nextScrubMillis && scanThrottle.isIdle();
    }

    void pauseScrubsAfter(long workMillis) {
        long pauseMillis = env.settings().times().maintenance().scrubs().millisAfter(workMillis);
        nextScrubMillis = Math.max(nextScrubMillis, env.scheduler().nowMillis() + pauseMillis);
    }

    /** Syncs have their own throttle, so that a joining replica that hangs delays no verification. */
    ScanThrottle syncThrottle() {
        return syncThrottle;
    }

    ScanThrottle scanThrottle() {
        return scanThrottle;
    }

    LargeLockThrottle largeLocks() {
        return largeLocks;
    }

    KeyCacheBudget cacheBudget() {
        return cacheBudget;
    }
}
