package io.trivet.worker.store;

import io.trivet.core.Scheduler;
import java.util.concurrent.TimeUnit;

/**
 * Delays the statements of a busy lane so that each carries a larger batch. A statement costs PostgreSQL as much as
 * dozens of rows. The delay is proportional to the last statement's duration, so a fast server causes little delay.
 */
final class StatementPacer {
    /** Smaller batches never delay the next statement. */
    private static final int BUSY_BATCH_SIZE = 3;

    private static final int DURATION_MULTIPLIER = 2;

    /** Durations are rounded up to whole milliseconds, the resolution of timers. */
    private static final long ROUND_UP_NANOS = 999_999;

    private final Scheduler scheduler;
    private final long maxIntervalMillis;
    private long lastStartedAt;
    private long intervalMillis;
    private long lastDurationMillis;
    private boolean timerSet;

    /**
     * @param maxIntervalMillis the longest enforced interval between the starts of two statements
     */
    StatementPacer(Scheduler scheduler, long maxIntervalMillis) {
        this.scheduler = scheduler;
        this.maxIntervalMillis = maxIntervalMillis;
    }

    /** Returns whether a statement may start now. If not, schedules {@code retry} for the time when it may. */
    boolean mayStart(Runnable retry) {
        long waitMillis = intervalMillis == 0 ? 0 : lastStartedAt + intervalMillis - scheduler.nowMillis();
        if (waitMillis > 0 && !timerSet) {
            timerSet = true;
            scheduler.schedule(waitMillis, () -> {
                timerSet = false;
                retry.run();
            });
        }
        return waitMillis <= 0;
    }

    void onStarted(int requests) {
        lastStartedAt = scheduler.nowMillis();
        intervalMillis =
                requests < BUSY_BATCH_SIZE ? 0 : Math.min(maxIntervalMillis, DURATION_MULTIPLIER * lastDurationMillis);
    }

    void onFinished(long nanos) {
        lastDurationMillis = TimeUnit.NANOSECONDS.toMillis(nanos + ROUND_UP_NANOS);
    }
}
