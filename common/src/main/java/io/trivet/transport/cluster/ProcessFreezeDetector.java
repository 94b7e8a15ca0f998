package io.trivet.transport.cluster;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when this process stood still: a thread of its own that looks at the clock five times a second. The clock
 * goes on while a process is stopped. A timer of Vert.x would not do, because event loops first take up what has
 * arrived meanwhile.
 */
final class ProcessFreezeDetector {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessFreezeDetector.class);
    private static final long INTERVAL_MILLIS = 200;

    /** Is asked after each look how the process does. */
    interface Listener {
        /** The process stood still for so many milliseconds. */
        void onFreeze(long millis);

        /** Nothing special; {@link ProcessFreezeDetector#runningMillis} has moved on. */
        void onTick();
    }

    private final long thresholdMillis;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicLong runningMillis = new AtomicLong();
    private final LongSupplier clock;
    private volatile long lastTickAt;

    ProcessFreezeDetector(long thresholdMillis) {
        this(thresholdMillis, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /** @param clock milliseconds that go on while the process is stopped */
    ProcessFreezeDetector(long thresholdMillis, LongSupplier clock) {
        this.thresholdMillis = thresholdMillis;
        this.clock = clock;
        this.lastTickAt = clock.getAsLong();
    }

    /** To be called once. */
    void start(Listener listener) {
        lastTickAt = clock.getAsLong();
        Thread thread = new Thread(() -> watch(listener), "trivet-watchdog");
        thread.setDaemon(true);
        thread.start();
    }

    void stop() {
        stopped.countDown();
    }

    /** Milliseconds for which this process has been running since the start: a freeze counts as one interval. */
    long runningMillis() {
        return runningMillis.get();
    }

    /** Whether the process stood still just now and the watchdog has not come to notice it. Any thread may ask. */
    boolean hasUnreportedFreeze() {
        return clock.getAsLong() - lastTickAt - INTERVAL_MILLIS > thresholdMillis;
    }

    private void watch(Listener listener) {
        try {
            while (!stopped.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                long elapsed = clock.getAsLong() - lastTickAt;
                if (elapsed - INTERVAL_MILLIS > thresholdMillis) {
                    listener.onFreeze(elapsed - INTERVAL_MILLIS);
                }
                runningMillis.addAndGet(Math.min(elapsed, 2 * INTERVAL_MILLIS));
                lastTickAt = clock.getAsLong();
                onTick(listener);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whatever goes wrong in a round, the next freeze is to be noticed all the same. */
    private static void onTick(Listener listener) {
        try {
            listener.onTick();
        } catch (RuntimeException e) {
            LOG.error("A round of the watchdog failed", e);
        }
    }
}
