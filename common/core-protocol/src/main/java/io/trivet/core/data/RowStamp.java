package io.trivet.core.data;

/**
 * Orders the rows of one key, first by ballot and then by step. Clients see stamps as ETags.
 *
 * @param step counts the writes to the key
 */
public record RowStamp(Ballot ballot, long step) implements Comparable<RowStamp> {
    public static final RowStamp NONE = new RowStamp(Ballot.NONE, 0);

    public static RowStamp max(RowStamp a, RowStamp b) {
        return a.isAbove(b) ? a : b;
    }

    public boolean isAbove(RowStamp other) {
        return compareTo(other) > 0;
    }

    public RowStamp withBallot(Ballot newer) {
        return new RowStamp(newer, step);
    }

    @Override
    public int compareTo(RowStamp other) {
        int byBallot = ballot.compareTo(other.ballot);
        return byBallot != 0 ? byBallot : Long.compare(step, other.step);
    }

    @Override
    public String toString() {
        return ballot + "#" + step;
    }
}
