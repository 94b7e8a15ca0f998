package io.trivet.http.endpoint;

import java.util.function.LongSupplier;

/**
 * Decides how many operations of a batch run at a time, and when it is too late to start another. A write that meets
 * the deadline has an unknown outcome. A write that never started is simply not done, and is safe to send again.
 */
final class BatchPacer {
    /** A cluster that has just started, or is busy, may be slow. */
    private static final int INITIAL_PARALLELISM = 32;

    private static final int MIN_PARALLELISM = 4;

    /** A few large batches must be no more to carry than many clients that send one operation each. */
    private static final int MAX_PARALLELISM = 64;

    /** An operation is slow if it takes more than this part of the batch's time. */
    private static final int SLOW_TIMEOUT_DIVISOR = 5;

    private final long timeout;
    private final long deadline;
    private final LongSupplier clock;
    private int parallelism = INITIAL_PARALLELISM;
    private long slowestMillis;
    private boolean tooLate;

    /** @param clock milliseconds that never go back */
    BatchPacer(long timeoutMillis, LongSupplier clock) {
        this.timeout = timeoutMillis;
        this.clock = clock;
        this.deadline = clock.getAsLong() + timeoutMillis;
    }

    int parallelism() {
        return parallelism;
    }

    long millisLeft() {
        return deadline - clock.getAsLong();
    }

    /** Keeps twice the time of the slowest recent operation, but between a tenth and half of the batch's time. */
    boolean isTooLate() {
        tooLate |= millisLeft() <= Math.max(timeout / 10, Math.min(timeout / 2, 2 * slowestMillis));
        return tooLate;
    }

    void recordLatency(long tookMillis) {
        slowestMillis = Math.max(slowestMillis - slowestMillis / MAX_PARALLELISM, tookMillis);
        parallelism = tookMillis > timeout / SLOW_TIMEOUT_DIVISOR
                ? Math.max(MIN_PARALLELISM, parallelism - 1)
                : Math.min(MAX_PARALLELISM, parallelism + 1);
    }
}
