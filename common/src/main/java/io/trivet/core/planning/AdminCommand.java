package io.trivet.core.planning;

import io.trivet.core.topology.WorkerSet;

/** What an operator tells the keeper of the map to do. Given twice it does nothing more. */
public sealed interface AdminCommand {
    /** Move everything away from this worker, which goes on serving meanwhile. */
    record Drain(int worker) implements AdminCommand {}

    /** Take it back. */
    record Undrain(int worker) implements AdminCommand {}

    /** It is gone for good: one that is down, or holds nothing any more. */
    record Remove(int worker) implements AdminCommand {}

    /** Look now at what is to be moved, and wait no longer for those that are down. */
    record Rebalance() implements AdminCommand {}

    /**
     * The operator's last resort: these workers never come back, and what no survivor has is given up. Makes a new
     * epoch from the survivors wherever a quorum is gone, the map's own partition included.
     */
    record Recover(WorkerSet lost) implements AdminCommand {}

    /** Nothing was changed, and the message is a sentence that says why not. */
    final class RefusedException extends RuntimeException {
        public RefusedException(String message) {
            super(message, null, false, false);
        }
    }
}
