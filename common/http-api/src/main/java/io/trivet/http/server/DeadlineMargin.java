package io.trivet.http.server;

/**
 * The end of a timeout, in which no operation starts. A write that runs into its deadline has an unknown outcome, while
 * a write that never started is safe to retry.
 */
public final class DeadlineMargin {
    private DeadlineMargin() {}

    /** Returns the time that an operation may need, but at least {@code minPercent} and at most half of the timeout. */
    public static long millis(long timeoutMillis, int minPercent, long neededMillis) {
        return Math.max(timeoutMillis * minPercent / 100, Math.min(timeoutMillis / 2, neededMillis));
    }
}
