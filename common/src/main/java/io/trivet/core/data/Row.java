package io.trivet.core.data;

/** What a worker stores for a key. */
public record Row(Stamp stamp, KeyState state) {
    /** The same row under a newer ballot. */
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

    /** A key with its row. */
    public record Entry(Bytes key, Row row) {}
}
