package io.trivet.http.endpoint;

import io.trivet.core.topology.RoundTrips;
import io.trivet.http.server.DeadlineMargin;
import java.util.function.LongSupplier;

/** Decides how many operations of a batch run at a time, and when it is too late to start another. */
final class BatchPacer {
    /** Below the maximum, because the cluster may be cold or busy. */
    private static final int INITIAL_PARALLELISM = 32;

    private static final int MIN_PARALLELISM = 4;

    /** A batch may run this many operations even on a busy cluster. Only the {@link BatchWindow} allows more. */
    private static final int MAX_PARALLELISM = 64;

    /** An operation counts as slow if it takes longer than the batch's timeout divided by this number. */
    private static final int SLOW_TIMEOUT_DIVISOR = 5;

    private final long timeoutMillis;
    private final long fastMillis;
    private final long deadline;
    private final LongSupplier clock;
    private final BatchWindow window;
    private int parallelism = INITIAL_PARALLELISM;
    private long slowestMillis;
    private boolean tooLate;

    /**
     * @param clock a monotonic clock in milliseconds
     */
    BatchPacer(long timeoutMillis, LongSupplier clock, BatchWindow window, RoundTrips roundTrips) {
        // An operation goes to its leader, and on to the replicas and their disks. That time is not load.
        this.fastMillis = BatchWindow.FAST_MILLIS + 2 * (roundTrips.longestMillis() + roundTrips.commitMillis());
        this.window = window;
        this.timeoutMillis = timeoutMillis;
        this.clock = clock;
        this.deadline = clock.getAsLong() + timeoutMillis;
    }

    int parallelism() {
        boolean hasTime = millisLeft() > SLOW_TIMEOUT_DIVISOR * Math.max(slowestMillis, fastMillis);
        return hasTime ? Math.max(parallelism, window.operationsPerBatch()) : parallelism;
    }

    long millisLeft() {
        return deadline - clock.getAsLong();
    }

    boolean isTooLate() {
        tooLate |= millisLeft() <= DeadlineMargin.millis(timeoutMillis, 10, 2 * slowestMillis);
        return tooLate;
    }

    void record(long tookMillis, boolean served) {
        window.record(served && tookMillis <= fastMillis);
        slowestMillis = Math.max(slowestMillis - slowestMillis / MAX_PARALLELISM, tookMillis);
        parallelism = tookMillis > timeoutMillis / SLOW_TIMEOUT_DIVISOR
                ? Math.max(MIN_PARALLELISM, parallelism - 1)
                : Math.min(MAX_PARALLELISM, parallelism + 1);
    }
}
