package io.trivet.core.data;

/**
 * Orders the rows of one key, first by ballot and then by step. Clients see stamps as ETags.
 *
 * @param step counts the writes to the key
 */
public record Stamp(Ballot ballot, long step) implements Comparable<Stamp> {
    public static final Stamp NONE = new Stamp(Ballot.NONE, 0);

    public static Stamp max(Stamp a, Stamp b) {
        return a.isAbove(b) ? a : b;
    }

    public boolean isAbove(Stamp other) {
        return compareTo(other) > 0;
    }

    public Stamp withBallot(Ballot newer) {
        return new Stamp(newer, step);
    }

    @Override
    public int compareTo(Stamp other) {
        int byBallot = ballot.compareTo(other.ballot);
        return byBallot != 0 ? byBallot : Long.compare(step, other.step);
    }

    @Override
    public String toString() {
        return ballot + "#" + step;
    }
}
