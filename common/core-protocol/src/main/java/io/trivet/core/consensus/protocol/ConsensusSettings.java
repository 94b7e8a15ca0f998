package io.trivet.core.consensus.protocol;

/** The timeouts, intervals and limits of the protocol. Safety depends on none of them. */
public record ConsensusSettings(Times times, Limits limits) {
    public static final ConsensusSettings DEFAULT = new ConsensusSettings(Times.DEFAULT, Limits.DEFAULT);

    /**
     * Timeouts and intervals. {@link TimeLimits} adapts them to the current load.
     *
     * @param resendMillis the delay before an unanswered request is resent; doubles up to {@code maxResendMillis}
     * @param hedgeMillis how long a read confirmation waits for a minimal quorum before it asks all replicas
     * @param prepareTimeoutMillis how long an election waits for a quorum
     * @param quorumTimeoutMillis a leader resigns if it cannot get a row chosen or learned in this time
     * @param quickResponseMillis how long a healthy replica of an idle cluster may take for a quick request
     */
    public record Times(
            long resendMillis,
            long maxResendMillis,
            long hedgeMillis,
            long prepareTimeoutMillis,
            long quorumTimeoutMillis,
            long quickResponseMillis,
            Maintenance maintenance,
            Retention retention) {
        private static final long RESEND_MILLIS = 100;
        private static final long MAX_RESEND_MILLIS = 1_000;
        private static final long HEDGE_MILLIS = 25;
        private static final long PREPARE_TIMEOUT_MILLIS = 2_000;
        private static final long QUORUM_TIMEOUT_MILLIS = 10_000;
        private static final long QUICK_RESPONSE_MILLIS = 100;

        public static final Times DEFAULT = new Times(
                RESEND_MILLIS,
                MAX_RESEND_MILLIS,
                HEDGE_MILLIS,
                PREPARE_TIMEOUT_MILLIS,
                QUORUM_TIMEOUT_MILLIS,
                QUICK_RESPONSE_MILLIS,
                Maintenance.DEFAULT,
                Retention.DEFAULT);
    }

    /**
     * The pace of a leader's background work.
     *
     * @param intervalMillis the time between two passes
     * @param settleMillis the time between two rounds that settle rows
     * @param scrubs applies to each page that any leader of a lane scrubs, and is shorter if its partition is due
     * @param sweeps applies to sweeps for expired values and old tombstones
     */
    public record Maintenance(long intervalMillis, long settleMillis, Cooldown scrubs, Cooldown sweeps) {
        private static final long INTERVAL_MILLIS = 1_000;
        private static final long SETTLE_MILLIS = 3_000;
        private static final long MAX_PAUSE_MILLIS = 600_000;
        private static final Cooldown SCRUBS = new Cooldown(1_000, MAX_PAUSE_MILLIS);
        private static final Cooldown SWEEPS = new Cooldown(2_000, MAX_PAUSE_MILLIS);

        public static final Maintenance DEFAULT = new Maintenance(INTERVAL_MILLIS, SETTLE_MILLIS, SCRUBS, SWEEPS);

        public static Maintenance withoutCooldown(long intervalMillis) {
            return new Maintenance(intervalMillis, 0, new Cooldown(0, 0), new Cooldown(0, 0));
        }
    }

    /** The pause after background work: {@code factor} times its duration, up to a maximum. */
    public record Cooldown(int factor, long maxMillis) {
        public long millisAfter(long elapsedMillis) {
            return Math.min(factor * elapsedMillis, maxMillis);
        }
    }

    /**
     * Time limits for operation ids and tombstones.
     *
     * @param retryHorizonMillis how long a row keeps an operation id
     * @param maxIdAheadMillis an id is rejected if it is further ahead of both the leader's clock and the row's newest
     *     id
     * @param purgeGraceMillis the age at which a tombstone may be purged
     */
    public record Retention(long retryHorizonMillis, long maxIdAheadMillis, long purgeGraceMillis) {
        private static final long RETRY_HORIZON_MILLIS = 60_000;
        private static final long MAX_ID_AHEAD_MILLIS = 3_600_000;
        private static final long PURGE_GRACE_MILLIS = 600_000;

        public static final Retention DEFAULT =
                new Retention(RETRY_HORIZON_MILLIS, MAX_ID_AHEAD_MILLIS, PURGE_GRACE_MILLIS);
    }

    /**
     * Upper bounds on memory and message sizes.
     *
     * @param recentIds operation ids per row, and writes per batch
     * @param pendingOperations unanswered operations per leader
     * @param missedKeys missed keys recorded per replica; a comparison finds further keys
     * @param pageSize rows per message in background work
     */
    public record Limits(int recentIds, Cache cache, int pendingOperations, int missedKeys, int pageSize) {
        private static final int RECENT_IDS = 50;
        private static final int PENDING_OPERATIONS = 10_000;
        private static final int MISSED_KEYS = 1_000;
        private static final int PAGE_ROWS = 512;

        public static final Limits DEFAULT = withCache(Cache.DEFAULT);

        public static Limits withCache(Cache cache) {
            return new Limits(RECENT_IDS, cache, PENDING_OPERATIONS, MISSED_KEYS, PAGE_ROWS);
        }
    }

    /**
     * The sizes of the leaders' caches.
     *
     * @param keys keys that a leader caches before it packs idle ones
     * @param bytes bytes of values that a leader caches before it packs idle keys
     * @param laneBytes like {@code bytes}, but for all leaders of a lane together
     * @param packedBytes bytes of packed rows per lane
     */
    public record Cache(int keys, long bytes, long laneBytes, long packedBytes) {
        private static final int KEYS = 500;
        private static final int MIB = 1 << 20;

        /** A worker derives the two sizes of a lane from its heap. */
        public static final Cache DEFAULT = new Cache(KEYS, MIB, 16 * MIB, MIB);
    }
}
