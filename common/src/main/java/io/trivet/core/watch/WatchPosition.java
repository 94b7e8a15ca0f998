package io.trivet.core.watch;

import io.trivet.core.data.Ballot;

/**
 * How far a partition's changes have been told: all that was chosen under ballots below this one, and of what was
 * chosen under it as much as this number says.
 *
 * @param sequence counts the changes of one lane; it means nothing under another leader's ballot
 */
public record WatchPosition(Ballot ballot, long sequence) implements Comparable<WatchPosition> {
    /** Nothing was told yet, and what was before is not wanted. */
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
