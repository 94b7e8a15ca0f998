package io.trivet.simulation.history;

import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;

/**
 * A call prepared for the search, with its value and ETags replaced by indexes.
 *
 * @param number the call's index; answered calls come first, in order of invocation
 * @param value the value written or read
 * @param etag the ETag in the result
 * @param requiredEtag the key's ETag before the call, or {@link EtagIndex#ANY}
 * @param requiredVersion the key's version before the call, or {@link #ANY_PRESENT}
 * @param earliestExpiry the first time at which this call's TTL may end
 * @param latestExpiry the time by which this call's TTL must have ended
 */
record IndexedCall(
        int number,
        RecordedCall call,
        int value,
        int etag,
        int requiredEtag,
        long requiredVersion,
        long earliestExpiry,
        long latestExpiry) {
    static final long ANY_PRESENT = -1;

    boolean admits(KeyModel state) {
        return (requiredVersion == ANY_PRESENT ? state.isPresent() : requiredVersion == state.version())
                && (requiredEtag == EtagIndex.ANY || requiredEtag == state.etag());
    }

    /** Whether the call changed nothing: it is a read or a declined write. */
    boolean isObservation() {
        return call.isRead()
                || call.result() instanceof CallResult.Wrote wrote
                        && wrote.reply().isDecline();
    }

    boolean isDelete() {
        return call.action() instanceof Operation.Action.Delete;
    }

    boolean isPlainDelete() {
        return isDelete() && call.condition().equals(Precondition.NONE);
    }

    /** Whether this kind of call gives the key a new value and ETag. */
    boolean writesValue() {
        return call.action() instanceof Operation.Action.Put || call.action() instanceof Operation.Action.Increment;
    }

    /** The cost of using this call only to raise the version. Calls with few other uses are cheap. */
    int cost() {
        int cost = call.action() instanceof Operation.Action.Touch
                ? 2
                : switch (value) {
                    case ValueIndex.UNSEEN -> 4;
                    case ValueIndex.UNSEEN_NUMBER -> 5;
                    default -> 6;
                };
        return call.condition().equals(Precondition.NONE) ? cost : cost - 1;
    }
}
