package io.trivet.simulation.run;

import java.util.List;
import java.util.SplittableRandom;

/** Supplies all randomness of a run. A component with its own fork does not affect the numbers that others draw. */
public final class SeededRandom {
    private final SplittableRandom random;

    public SeededRandom(long seed) {
        this(new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 0x1234567L));
    }

    private SeededRandom(SplittableRandom random) {
        this.random = random;
    }

    public SeededRandom fork() {
        return new SeededRandom(random.split());
    }

    public SplittableRandom generator() {
        return random;
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** Both bounds are inclusive. */
    public int between(int min, int max) {
        return random.nextInt(min, max + 1);
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    public boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    public long nextLong() {
        return random.nextLong();
    }

    public <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
