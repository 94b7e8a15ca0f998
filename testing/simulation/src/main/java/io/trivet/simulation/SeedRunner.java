package io.trivet.simulation;

import io.trivet.simulation.run.RunResult;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/** Runs consecutive seeds on several threads. Each run stays on one thread. */
final class SeedRunner {
    private static final int TICK_SECONDS = 5;

    private final int threads;
    private final LongPredicate shouldRun;
    private final LongFunction<RunResult> simulate;
    private final Consumer<RunResult> onResult;
    private long next;
    private volatile Throwable failure;

    /** {@code shouldRun} and {@code onResult} are called by one thread at a time. */
    SeedRunner(
            int threads,
            long first,
            LongPredicate shouldRun,
            LongFunction<RunResult> simulate,
            Consumer<RunResult> onResult) {
        this.threads = threads;
        this.next = first;
        this.shouldRun = shouldRun;
        this.simulate = simulate;
        this.onResult = onResult;
    }

    /** Returns when all started runs have finished. Calls {@code tick} every few seconds until then. */
    void run(Runnable tick) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(threads);
        for (int i = 0; i < threads; i++) {
            Thread thread = new Thread(() -> work(done), "simulation-" + i);
            thread.setDaemon(true);
            thread.start();
        }
        while (!done.await(TICK_SECONDS, TimeUnit.SECONDS)) {
            synchronized (this) {
                tick.run();
            }
        }
        if (failure != null) {
            throw new IllegalStateException("The simulation itself failed, so some seeds did not run", failure);
        }
    }

    private void work(CountDownLatch done) {
        try {
            for (OptionalLong seed = nextSeed(); seed.isPresent(); seed = nextSeed()) {
                report(simulate.apply(seed.getAsLong()));
            }
        } catch (RuntimeException | Error e) {
            failure = e;
        } finally {
            done.countDown();
        }
    }

    private synchronized OptionalLong nextSeed() {
        return failure == null && shouldRun.test(next) ? OptionalLong.of(next++) : OptionalLong.empty();
    }

    private synchronized void report(RunResult result) {
        onResult.accept(result);
    }
}
