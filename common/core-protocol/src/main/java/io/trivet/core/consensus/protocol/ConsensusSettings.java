package io.trivet.core.consensus.protocol;

/** The timeouts, intervals and limits of the protocol. Safety depends on none of them. */
public record ConsensusSettings(Times times, Limits limits) {
    public static final ConsensusSettings DEFAULT = new ConsensusSettings(Times.DEFAULT, Limits.DEFAULT);

    /**
     * Timeouts and intervals.
     *
     * @param resendMillis the delay before an unanswered request is resent; doubles up to {@code maxResendMillis}
     * @param hedgeMillis how long a read confirmation waits for a minimal quorum before it asks all replicas
     * @param prepareTimeoutMillis how long an election waits for a quorum
     * @param quorumTimeoutMillis a leader resigns if it cannot get a row chosen or learned in this time
     * @param probeTimeoutMillis how long a failover waits for a first response from the current leader
     */
    public record Times(
            long resendMillis,
            long maxResendMillis,
            long hedgeMillis,
            long prepareTimeoutMillis,
            long quorumTimeoutMillis,
            long probeTimeoutMillis,
            Maintenance maintenance,
            Retention retention) {
        public static final Times DEFAULT =
                new Times(100, 1_000, 25, 2_000, 10_000, 100, Maintenance.DEFAULT, Retention.DEFAULT);

        /** Returns how long an operation waits for an intent. A longer wait would make its gateway start a failover. */
        public long blockedMillis() {
            return Math.max(1, probeTimeoutMillis / 4);
        }
    }

    /**
     * The pace of a leader's background work.
     *
     * @param intervalMillis the time between two passes
     * @param settleMillis the time between two rounds that settle rows
     * @param scrubs applies to each range that any leader of a lane scrubs
     * @param sweeps applies to sweeps for expired values and old tombstones
     */
    public record Maintenance(long intervalMillis, long settleMillis, Cooldown scrubs, Cooldown sweeps) {
        public static final Maintenance DEFAULT =
                new Maintenance(1_000, 3_000, new Cooldown(1_000, 600_000), new Cooldown(2_000, 600_000));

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
        public static final Retention DEFAULT = new Retention(60_000, 3_600_000, 600_000);
    }

    /**
     * Upper bounds on memory and message sizes.
     *
     * @param recentIds operation ids per row, and writes per batch
     * @param cachedKeys keys that a leader caches before it packs idle ones
     * @param cachedBytes bytes of values that a leader caches before it packs idle keys
     * @param laneCachedBytes like {@code cachedBytes}, but for all leaders of a lane together
     * @param packedBytes bytes of packed rows per lane
     * @param pendingOperations unanswered operations per leader
     * @param missedKeys missed keys recorded per replica; a comparison finds further keys
     * @param pageSize rows per message in background work
     */
    public record Limits(
            int recentIds,
            int cachedKeys,
            long cachedBytes,
            long laneCachedBytes,
            long packedBytes,
            int pendingOperations,
            int missedKeys,
            int pageSize) {
        public static final Limits DEFAULT = new Limits(50, 10_000, 1 << 20, 16 << 20, 1 << 20, 10_000, 1_000, 512);
    }
}
