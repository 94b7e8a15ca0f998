package io.trivet.core.listing;

/** Asks a lane whether the query's keys have changed since its last mark. It must be delivered at most once. */
public record SnapshotMark(LaneQuery query, Step step) {
    /** The ordinal is the code on the wire. {@code HOLD} also delays new writes until the next request. */
    public enum Step {
        MARK,
        HOLD,
        END
    }

    /** @param restMillis the rest that is left; after {@code HOLD}, only the part that the lane cannot postpone */
    public record Answer(boolean unchanged, long restMillis) {}
}
