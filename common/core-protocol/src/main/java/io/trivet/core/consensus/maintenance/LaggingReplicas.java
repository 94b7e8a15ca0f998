package io.trivet.core.consensus.maintenance;

import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.topology.WorkerSet;

/** Remembers the replicas that were unavailable or lacked many rows, until they have caught up. */
final class LaggingReplicas {
    /** A healthy replica misses a few writes too, when it answers late. */
    private static final int MANY_REPAIRS = 100;

    /** The first round may get an outdated position, the second gets a current one, and the third settles it. */
    private static final int ROUNDS_TO_SETTLE = 3;

    private final Leadership leadership;
    private WorkerSet behind = WorkerSet.empty();
    private int repairedKeys;
    private boolean hasRepairedMany;
    private long settledAtMillis = Long.MIN_VALUE;

    LaggingReplicas(Leadership leadership) {
        this.leadership = leadership;
    }

    boolean contains(int worker) {
        return behind.contains(worker);
    }

    /** Leaves out the leader, and the workers that are no longer replicas. */
    WorkerSet followers() {
        if (behind.isEmpty()) {
            return behind;
        }
        WorkerSet removed = behind.minus(leadership.proposer().replicas());
        return behind.minus(removed).without(leadership.env().self());
    }

    /** One counter is enough, because the replicas are repaired one after the other. */
    void onRepairStarted() {
        repairedKeys = 0;
    }

    void onUnavailable(int worker) {
        behind = behind.with(worker);
    }

    void countRepairedKey(int worker) {
        if (++repairedKeys == MANY_REPAIRS) {
            hasRepairedMany = true;
            behind = behind.with(worker);
        }
    }

    /** A replica stays behind while many new rows settle, because it would have to verify them all as a leader. */
    void onRepairFinished(int worker) {
        if (!behind.contains(worker)) {
            return;
        }
        if (hasRepairedMany) {
            hasRepairedMany = false;
            long roundMillis = leadership.settings().times().maintenance().settleMillis();
            settledAtMillis = leadership.nowMillis() + ROUNDS_TO_SETTLE * roundMillis;
        } else if (leadership.nowMillis() >= settledAtMillis) {
            behind = behind.without(worker);
        }
    }
}
