package io.trivet.core.data;

/**
 * A Paxos ballot, ordered by epoch, round and worker. The three are packed into 20, 27 and 16 bits of one {@code long}.
 * The top bit of the worker number marks a controller.
 */
public record Ballot(long bits) implements Comparable<Ballot> {
    public static final Ballot NONE = new Ballot(0);
    public static final int MAX_EPOCH = (1 << 20) - 1;
    public static final int MAX_ROUND = (1 << 27) - 1;
    public static final int MAX_WORKER = (1 << 16) - 1;

    public static Ballot of(int epoch, int round, int worker) {
        requireInRange(epoch, MAX_EPOCH, "epoch");
        requireInRange(round, MAX_ROUND, "round");
        requireInRange(worker, MAX_WORKER, "worker");
        return new Ballot((long) epoch << 43 | (long) round << 16 | worker);
    }

    private static void requireInRange(int value, int max, String name) {
        if (value < 0 || value > max) {
            throw new IllegalArgumentException(name + " must be between 0 and " + max + ", but is " + value);
        }
    }

    public int epoch() {
        return (int) (bits >>> 43);
    }

    public int round() {
        return (int) (bits >>> 16) & MAX_ROUND;
    }

    public int worker() {
        return (int) bits & MAX_WORKER;
    }

    /** Returns the next round to use in the given epoch. A result above {@link #MAX_ROUND} means that none is left. */
    public int roundAbove(int epoch) {
        return epoch == epoch() ? round() + 1 : epoch > epoch() ? 1 : MAX_ROUND + 1;
    }

    public boolean isAbove(Ballot other) {
        return bits > other.bits;
    }

    public boolean isBelow(Ballot other) {
        return bits < other.bits;
    }

    public static Ballot max(Ballot a, Ballot b) {
        return a.isAbove(b) ? a : b;
    }

    @Override
    public int compareTo(Ballot other) {
        return Long.compare(bits, other.bits);
    }

    @Override
    public String toString() {
        return bits == 0 ? "-" : "e" + epoch() + "." + round() + "." + worker();
    }
}
