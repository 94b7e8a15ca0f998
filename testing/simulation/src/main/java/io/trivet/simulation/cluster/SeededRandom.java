package io.trivet.simulation.cluster;

import java.util.List;
import java.util.SplittableRandom;

/** Supplies all randomness of a run. A component with its own fork does not affect the numbers that others draw. */
final class SeededRandom {
    private final SplittableRandom random;

    SeededRandom(long seed) {
        this(new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 0x1234567L));
    }

    private SeededRandom(SplittableRandom random) {
        this.random = random;
    }

    SeededRandom fork() {
        return new SeededRandom(random.split());
    }

    SplittableRandom generator() {
        return random;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    /** Both bounds are inclusive. */
    int between(int min, int max) {
        return random.nextInt(min, max + 1);
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    long nextLong() {
        return random.nextLong();
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
