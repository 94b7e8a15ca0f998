package io.trivet.simulation;

import io.trivet.simulation.mutant.Simulator;
import io.trivet.simulation.run.RunOptions;
import java.util.concurrent.atomic.AtomicLong;

/** Combines the digests of a range of seeds into one number. A refactoring must leave that number unchanged. */
final class BehaviourDigest {
    private static final int DEFAULT_SEEDS = 100;

    private BehaviourDigest() {}

    static String compute(SimulateOptions options) throws InterruptedException {
        long first = options.from.orElse(1L);
        long end = first + options.seeds.orElse(DEFAULT_SEEDS);
        RunOptions runOptions = options.runOptions().withDigest();
        // A sum does not depend on the order in which the threads finish.
        AtomicLong sum = new AtomicLong();
        new SeedRunner(
                        options.threads,
                        first,
                        seed -> seed < end,
                        seed -> new Simulator.Direct().run(seed, runOptions),
                        outcome -> sum.addAndGet(outcome.digest()))
                .run(() -> {});
        return "%016x".formatted(sum.get());
    }
}
