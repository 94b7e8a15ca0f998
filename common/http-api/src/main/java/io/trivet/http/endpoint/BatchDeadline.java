package io.trivet.http.endpoint;

import io.trivet.core.routing.GatewaySettings;
import io.trivet.http.server.DeadlineMargin;
import java.util.function.LongSupplier;

/** Decides when a batch is too close to its deadline to start more operations. */
final class BatchDeadline {
    /** Many operations at once take longer, so they need this many times the slowest recent operation. */
    private static final int SAFETY_FACTOR = 5;

    private static final long MIN_EXPECTED_MILLIS = GatewaySettings.Attempts.DEFAULTS.maxMillis();
    private static final int RECENT_OPERATIONS = 64;

    private final long timeoutMillis;
    private final long deadline;
    private final LongSupplier clock;
    private long slowestMillis;
    private boolean tooLate;

    /** @param clock a monotonic clock in milliseconds */
    BatchDeadline(long timeoutMillis, LongSupplier clock) {
        this.timeoutMillis = timeoutMillis;
        this.clock = clock;
        this.deadline = clock.getAsLong() + timeoutMillis;
    }

    long millisLeft() {
        return deadline - clock.getAsLong();
    }

    boolean isNear() {
        return millisLeft() <= SAFETY_FACTOR * Math.max(slowestMillis, MIN_EXPECTED_MILLIS);
    }

    boolean isTooLate() {
        tooLate |= millisLeft() <= DeadlineMargin.millis(timeoutMillis, 10, 2 * slowestMillis);
        return tooLate;
    }

    void record(long tookMillis) {
        slowestMillis = Math.max(slowestMillis - slowestMillis / RECENT_OPERATIONS, tookMillis);
    }
}
