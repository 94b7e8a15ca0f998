package io.trivet.core.data;

/** The data that a replica stores for one key. Of two rows, the one with the higher stamp is newer. */
public record Row(RowStamp stamp, KeyState state) {
    /** Restamps the row: the state and the step stay the same. */
    public Row withBallot(Ballot ballot) {
        return new Row(stamp.withBallot(ballot), state);
    }

    public boolean isTombstone() {
        return !state.isPresent();
    }

    @Override
    public String toString() {
        return stamp + " v" + state.version() + " " + state.content();
    }

    /** A key and its row. */
    public record Entry(Bytes key, Row row) {}
}
