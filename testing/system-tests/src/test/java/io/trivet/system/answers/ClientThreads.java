package io.trivet.system.answers;

import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.support.RepeatedCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Repeats each step of a load on its own thread, and can stop the writers for a while. */
final class ClientThreads implements AutoCloseable {
    /** Writers hold the read lock, so that the write lock stops them all. */
    private final ReentrantReadWriteLock writes = new ReentrantReadWriteLock(true);

    private final Map<Runnable, Duration> steps = new LinkedHashMap<>();
    private final List<RepeatedCalls> threads = new ArrayList<>();
    private final long extraPauseMillis;

    ClientThreads(long extraPauseMillis) {
        this.extraPauseMillis = extraPauseMillis;
    }

    void add(long pauseMillis, Runnable step) {
        steps.put(step, Duration.ofMillis(pauseMillis + extraPauseMillis));
    }

    /** A read does not start while the writers are stopped, so that the watchers get the CPU. */
    void addReader(long pauseMillis, Runnable step) {
        add(pauseMillis, () -> {
            holding(writes.readLock(), () -> {});
            step.run();
        });
    }

    void addWriter(long pauseMillis, Runnable step) {
        add(pauseMillis, () -> holding(writes.readLock(), step));
    }

    void start() {
        steps.forEach((step, pause) -> threads.add(new RepeatedCalls("answers-" + threads.size(), pause, step)));
    }

    void withoutWriters(Runnable action) {
        holding(writes.writeLock(), action);
    }

    boolean areWritersStopped() {
        return writes.isWriteLocked();
    }

    private static void holding(Lock lock, Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    /** Fails if a step has failed. */
    void check() {
        try {
            threads.forEach(RepeatedCalls::check);
        } catch (AssertionError unexpected) {
            throw (AssertionError) new GuaranteeViolation("A client has failed: %s", unexpected).initCause(unexpected);
        }
    }

    @Override
    public void close() {
        threads.forEach(RepeatedCalls::close);
    }
}
