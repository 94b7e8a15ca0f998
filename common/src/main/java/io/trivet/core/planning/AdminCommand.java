package io.trivet.core.planning;

import io.trivet.core.topology.WorkerSet;

/** An operator's command to the active controller. All commands are idempotent. */
public sealed interface AdminCommand {
    /** Moves all replicas off a worker, which keeps serving meanwhile. */
    record Drain(int worker) implements AdminCommand {}

    /** Cancels a drain, so that the worker receives replicas again. */
    record Undrain(int worker) implements AdminCommand {}

    /** Removes a worker permanently. The worker must be down or empty. */
    record Remove(int worker) implements AdminCommand {}

    /** Plans replica moves now, and stops waiting for workers that are down. */
    record Rebalance() implements AdminCommand {}

    /**
     * Declares workers permanently lost, as a last resort. Every partition that has no quorum without them continues
     * from its survivors, and so does the cluster map. Writes that no survivor has are lost.
     */
    record Recover(WorkerSet lost) implements AdminCommand {}

    /** The command was refused and has changed nothing. The message is shown to the operator. */
    final class RefusedException extends RuntimeException {
        public RefusedException(String message) {
            super(message, null, false, false);
        }
    }
}
