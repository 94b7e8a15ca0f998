package io.trivet.transport.cluster;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when this process was frozen, for example by SIGSTOP or a long garbage collection. A dedicated thread looks
 * for gaps in the clock five times a second. A Vert.x timer would be too late, because event loops first handle the
 * messages that arrived during the freeze.
 */
final class ProcessFreezeDetector {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessFreezeDetector.class);
    private static final long INTERVAL_MILLIS = 200;

    /** Is called on the detector's thread. */
    interface Listener {
        void onFreeze(long millis);

        /** Called after every check of the clock. */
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

    /** @param clock milliseconds that keep advancing while the process is frozen */
    ProcessFreezeDetector(long thresholdMillis, LongSupplier clock) {
        this.thresholdMillis = thresholdMillis;
        this.clock = clock;
        this.lastTickAt = clock.getAsLong();
    }

    void start(Listener listener) {
        lastTickAt = clock.getAsLong();
        Thread thread = new Thread(() -> watch(listener), "trivet-freeze-detector");
        thread.setDaemon(true);
        thread.start();
    }

    void stop() {
        stopped.countDown();
    }

    /** The time that this process has spent running. A freeze counts as at most two intervals. */
    long runningMillis() {
        return runningMillis.get();
    }

    /** Whether the process has just resumed from a freeze that the listener does not know of yet. Thread-safe. */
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

    /** An exception must not stop the thread, or the next freeze would go unnoticed. */
    private static void onTick(Listener listener) {
        try {
            listener.onTick();
        } catch (RuntimeException e) {
            LOG.error("The health check of the cluster session failed. It will run again.", e);
        }
    }
}
