package io.trivet.worker.store;

import io.trivet.core.Scheduler;
import java.util.concurrent.TimeUnit;

/**
 * How soon the next statement may begin. A statement costs PostgreSQL as much as dozens of the rows that it carries, so
 * a busy lane gives them time to gather: in proportion to what a statement takes, since where that is short there is no
 * need.
 */
final class StatementPacer {
    /** Questions in one statement that make a lane busy. */
    private static final int BUSY_BATCH_SIZE = 3;

    private static final int DURATION_MULTIPLIER = 2;

    /** Rounds up: what takes less than a millisecond is not free, and timers know nothing shorter. */
    private static final long ROUND_UP_NANOS = 999_999;

    private final Scheduler scheduler;
    private final long maxIntervalMillis;
    private long lastStartedAt;
    private long intervalMillis;
    private long lastDurationMillis;
    private boolean timerSet;

    /** @param maxIntervalMillis milliseconds from the beginning of one statement to that of the next, if it is made to wait */
    StatementPacer(Scheduler scheduler, long maxIntervalMillis) {
        this.scheduler = scheduler;
        this.maxIntervalMillis = maxIntervalMillis;
    }

    /** Whether the next one may begin now; if not, this is run when it may. */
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
