package io.trivet.rest.batch;

import java.util.function.LongSupplier;

/**
 * Decides how many operations of a batch run at a time, and when it is too late to start another. A write that meets
 * the deadline has an unknown outcome. A write that never started is simply not done, and is safe to send again.
 */
final class BatchPace {
    /** A cluster that has just started, or is busy, may be slow. */
    private static final int AT_FIRST = 32;

    private static final int AT_LEAST = 4;

    /** A few large batches must be no more to carry than many clients that send one operation each. */
    private static final int AT_MOST = 64;

    /** An operation is slow if it takes more than this part of the batch's time. */
    private static final int SLOW_PART = 5;

    private final long timeout;
    private final long deadline;
    private final LongSupplier clock;
    private int atOnce = AT_FIRST;
    private long slowest;
    private boolean tooLate;

    /** @param clock milliseconds that never go back */
    BatchPace(long timeoutMillis, LongSupplier clock) {
        this.timeout = timeoutMillis;
        this.clock = clock;
        this.deadline = clock.getAsLong() + timeoutMillis;
    }

    int atOnce() {
        return atOnce;
    }

    long millisLeft() {
        return deadline - clock.getAsLong();
    }

    /** Keeps twice the time of the slowest recent operation, but between a tenth and half of the batch's time. */
    boolean isTooLate() {
        tooLate |= millisLeft() <= Math.max(timeout / 10, Math.min(timeout / 2, 2 * slowest));
        return tooLate;
    }

    void finished(long tookMillis) {
        slowest = Math.max(slowest - slowest / AT_MOST, tookMillis);
        atOnce = tookMillis > timeout / SLOW_PART ? Math.max(AT_LEAST, atOnce - 1) : Math.min(AT_MOST, atOnce + 1);
    }
}
