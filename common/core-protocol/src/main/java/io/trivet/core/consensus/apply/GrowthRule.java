package io.trivet.core.consensus.apply;

import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.history.HistoryEntry;
import io.trivet.core.topology.DiskLevel;

/** Decides which writes a partition with full disks refuses. docs/internals/full-disks.md gives the reasons. */
final class GrowthRule {
    private static final int SMALL_VALUE_BYTES = 4 << 10;

    private GrowthRule() {}

    static boolean refuses(DiskLevel disks, Operation.Action action, KeyState state, boolean keepsHistory) {
        if (!disks.isAtLeast(DiskLevel.FULL)) {
            return false;
        }
        boolean exhausted = disks == DiskLevel.EXHAUSTED;
        int storedBytes = state.content().length();
        if (action instanceof Operation.Action.Put || action instanceof Operation.Action.Increment) {
            // Consul's clients release a lock with a put.
            boolean historyGrows = keepsHistory && !HistoryEntry.isLock(state);
            return exhausted
                    || historyGrows
                    || !state.isPresent()
                    || action.valueBytes() > Math.min(storedBytes, SMALL_VALUE_BYTES);
        }
        if (action instanceof Operation.Action.Touch) {
            return exhausted && storedBytes + state.history().bytes().length() > SMALL_VALUE_BYTES;
        }
        return action instanceof Operation.Action.Acquire && exhausted && !state.isPresent();
    }
}
