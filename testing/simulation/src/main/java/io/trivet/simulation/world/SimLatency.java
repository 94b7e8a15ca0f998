package io.trivet.simulation.world;

import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Draws database latencies: usually up to a millisecond each way, occasionally minutes. */
public final class SimLatency {
    private static final int DRAWS = 1 << 16;
    private static final int MAX_DOUBLINGS = 14;

    private final RandomGenerator random;
    private final int stalls;
    private final int slowdown;
    private final BooleanSupplier isCalm;

    /**
     * @param stallChance the probability that a single step stalls
     */
    public SimLatency(RandomGenerator random, double stallChance) {
        this(random, stallChance, 1, () -> false);
    }

    public SimLatency(RandomGenerator random, double stallChance, int slowdown, BooleanSupplier isCalm) {
        this.isCalm = isCalm;
        this.slowdown = slowdown;
        this.random = random;
        this.stalls = (int) (stallChance * DRAWS);
    }

    /** Returns the delay of one statement or one response, in milliseconds. */
    long next() {
        int draw = random.nextInt(DRAWS);
        return draw < stalls && !isCalm.getAsBoolean() ? stall() : (long) slowdown * (draw & 1);
    }

    /** Returns between 10 ms and about three minutes. Each order of magnitude is equally likely. */
    long stall() {
        int min = 10 << random.nextInt(MAX_DOUBLINGS);
        return min + random.nextInt(min);
    }

    /** Returns a number from 0 to {@code max}, inclusive. */
    int upTo(int max) {
        return random.nextInt(max + 1);
    }
}
