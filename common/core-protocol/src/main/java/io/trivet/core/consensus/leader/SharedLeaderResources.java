package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaEnvironment;

/** The batching, throttles and memory budget that all leaders of a lane share. */
public final class SharedLeaderResources {
    private final ReplicaEnvironment env;
    private final ReadConfirmationBatcher confirmationBatcher;
    private final JoiningReplicaSync.Throttle syncThrottle;
    private final ScanThrottle scanThrottle;
    private final KeyCacheBudget cacheBudget;

    public SharedLeaderResources(ReplicaEnvironment env) {
        this.env = env;
        this.confirmationBatcher = new ReadConfirmationBatcher(env);
        this.syncThrottle = new JoiningReplicaSync.Throttle(env);
        this.scanThrottle = new ScanThrottle(env.scheduler());
        this.cacheBudget = new KeyCacheBudget(env.settings().limits());
    }

    ReplicaEnvironment env() {
        return env;
    }

    ReadConfirmationBatcher confirmationBatcher() {
        return confirmationBatcher;
    }

    JoiningReplicaSync.Throttle syncThrottle() {
        return syncThrottle;
    }

    ScanThrottle scanThrottle() {
        return scanThrottle;
    }

    KeyCacheBudget cacheBudget() {
        return cacheBudget;
    }
}
