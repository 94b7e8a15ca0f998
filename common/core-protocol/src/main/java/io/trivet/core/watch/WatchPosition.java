package io.trivet.core.watch;

import io.trivet.core.data.Ballot;

/**
 * A position in one partition's changes. It covers everything chosen under lower ballots, and the changes up to {@code
 * sequence} under this ballot.
 *
 * @param sequence counts the changes of one lane, so it is meaningless to other leaders
 */
public record WatchPosition(Ballot ballot, long sequence) implements Comparable<WatchPosition> {
    /** Starts at the present, without any earlier changes. */
    public static final WatchPosition NONE = new WatchPosition(Ballot.NONE, 0);

    public boolean isAbove(WatchPosition other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(WatchPosition other) {
        int byBallot = ballot.compareTo(other.ballot);
        return byBallot != 0 ? byBallot : Long.compare(sequence, other.sequence);
    }

    @Override
    public String toString() {
        return ballot + "@" + sequence;
    }
}
