package io.trivet.simulation.history;

import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;

/**
 * A call made ready for the search.
 *
 * @param number those with an answer come first, in the order of their invocation
 * @param value the value it wrote, or the value it saw
 * @param etag the ETag that its answer shows
 * @param requiredEtag the ETag that the key must have had before it, or {@link EtagIndex#ANY}
 * @param requiredVersion the version that the key must have had before it, or {@link #ANY_PRESENT}
 * @param earliestExpiry from when on the value may expire that it gave a time to live
 * @param latestExpiry from when on that value must have expired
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

    /** It changed nothing: a read, or a write that was declined. */
    boolean isObservation() {
        return call.isRead()
                || call.result() instanceof CallResult.Wrote wrote
                        && wrote.reply().isDecline();
    }

    boolean isDelete() {
        return call.action() instanceof Operation.Action.Delete;
    }

    /** A delete without conditions. */
    boolean isPlainDelete() {
        return isDelete() && call.condition().equals(Precondition.NONE);
    }

    /** It may have given the key a new value, and so a new ETag. */
    boolean writesValue() {
        return call.action() instanceof Operation.Action.Put || call.action() instanceof Operation.Action.Increment;
    }

    /** How dear it is where any change of the version would do: what is good for little else is cheap. */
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
