package io.trivet.core.routing;

/**
 * The timeouts and limits of a gateway.
 *
 * @param defaultTimeoutMillis applies to operations without their own timeout
 * @param maxInFlight the number of concurrent operations above which new ones are rejected
 * @param mapFetchTimeoutMillis how long operations wait for a newer cluster map
 */
public record GatewaySettings(
        long defaultTimeoutMillis,
        int maxInFlight,
        long mapFetchTimeoutMillis,
        Attempts attempts,
        Pauses pauses,
        Suspicion suspicion,
        Ids ids) {
    public static final GatewaySettings DEFAULTS = new GatewaySettings(
            5_000, 10_000, 500, Attempts.DEFAULTS, Pauses.DEFAULTS, Suspicion.DEFAULTS, Ids.DEFAULTS);

    public GatewaySettings {
        Check.that(
                defaultTimeoutMillis > 0 && maxInFlight > 0 && mapFetchTimeoutMillis > 0,
                "timeouts and limits must be positive");
    }

    /**
     * The settings of {@link AttemptTimeout}.
     *
     * @param factor multiplies the recent 99th-percentile latency
     * @param failoverExtraMillis extra time for a failover, in which the worker first probes the old leader. Asking the
     *     next voter too early would make the two compete.
     */
    public record Attempts(long minMillis, long maxMillis, int factor, long failoverExtraMillis) {
        public static final Attempts DEFAULTS = new Attempts(50, 200, 3, 200);

        public Attempts {
            Check.that(
                    minMillis > 0 && minMillis <= maxMillis && factor > 0 && failoverExtraMillis >= 0,
                    "attempt timeouts must be positive, with min <= max");
        }
    }

    /**
     * The settings of {@link Backoff}.
     *
     * @param immediateRetries the number of consecutive retries without a pause
     * @param minMillis the first pause, which doubles up to {@code maxMillis}
     */
    public record Pauses(int immediateRetries, long minMillis, long maxMillis) {
        public static final Pauses DEFAULTS = new Pauses(4, 10, 100);

        public Pauses {
            Check.that(
                    immediateRetries >= 0 && minMillis > 0 && minMillis <= maxMillis,
                    "pauses must be positive, with min <= max");
        }
    }

    /**
     * The settings of {@link SuspectWorkers}.
     *
     * @param afterTimeouts the number of consecutive timeouts that make a worker suspect
     * @param probeIntervalMillis how often one operation is still sent to a suspect worker
     */
    public record Suspicion(int afterTimeouts, long probeIntervalMillis) {
        public static final Suspicion DEFAULTS = new Suspicion(3, 1_000);

        public Suspicion {
            Check.that(afterTimeouts > 0 && probeIntervalMillis > 0, "the suspicion limits must be positive");
        }
    }

    /**
     * The time limits for idempotency keys.
     *
     * @param retryHorizonMillis how long rows remember an id. Attempts are sent only during the first half.
     * @param maxClientLeadMillis how far a client's id may be ahead of the wall clock, or of its key's newest id
     */
    public record Ids(long retryHorizonMillis, long maxClientLeadMillis) {
        public static final Ids DEFAULTS = new Ids(60_000, 60_000);

        public Ids {
            Check.that(
                    retryHorizonMillis > 1 && maxClientLeadMillis >= 0,
                    "the retry horizon must exceed 1 ms, and the client lead must not be negative");
        }

        /** Returns how long after its creation an id may still be sent. */
        public long retryWindowMillis() {
            return retryHorizonMillis / 2;
        }
    }

    public GatewaySettings withMaxInFlight(int max) {
        return new GatewaySettings(defaultTimeoutMillis, max, mapFetchTimeoutMillis, attempts, pauses, suspicion, ids);
    }

    public GatewaySettings withDefaultTimeout(long millis) {
        return new GatewaySettings(millis, maxInFlight, mapFetchTimeoutMillis, attempts, pauses, suspicion, ids);
    }

    /** A separate class avoids an initialization cycle between the nested defaults and {@link #DEFAULTS}. */
    private static final class Check {
        static void that(boolean condition, String text) {
            if (!condition) {
                throw new IllegalArgumentException("invalid gateway settings: " + text);
            }
        }
    }
}
