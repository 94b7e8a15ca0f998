package io.trivet.core.consensus.protocol;

/** What may be tuned. Safety depends on none of it. */
public record ConsensusSettings(Times times, Limits limits) {
    public static final ConsensusSettings DEFAULT = new ConsensusSettings(Times.DEFAULT, Limits.DEFAULT);

    /**
     * Milliseconds.
     *
     * @param resendMillis members that have not answered by then are asked again; doubles each time up to {@code resendMost}
     * @param hedgeMillis a quorum that was asked alone and has not answered by then is helped out by all other members
     * @param prepareTimeoutMillis an attempt to become leader that has no quorum by then is given up
     * @param quorumTimeoutMillis a leader that cannot get a step chosen in this time resigns
     * @param probeTimeoutMillis how long a worker asked to take over waits for the present leader to prove itself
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
    }

    /**
     * How often a leader does its background work.
     *
     * @param intervalMillis between two passes, in milliseconds
     * @param firstComparisons between a new leader's comparisons, until it has looked at every member once
     * @param comparisons between two comparisons with members
     * @param sweeps between two sweeps
     */
    public record Maintenance(long intervalMillis, Cooldown firstComparisons, Cooldown comparisons, Cooldown sweeps) {
        public static final Maintenance DEFAULT = new Maintenance(
                1_000, new Cooldown(100, 60_000), new Cooldown(4_000, 600_000), new Cooldown(2_000, 600_000));

        /** As often as the pause allows. */
        public static Maintenance withoutCooldown(long intervalMillis) {
            return new Maintenance(intervalMillis, new Cooldown(0, 0), new Cooldown(0, 0), new Cooldown(0, 0));
        }
    }

    /**
     * What is done for all that is stored is not done again for a while.
     *
     * @param factor so many times as long as it took
     * @param maxMillis but no longer than this, in milliseconds
     */
    public record Cooldown(int factor, long maxMillis) {
        public long millisAfter(long elapsedMillis) {
            return Math.min(factor * elapsedMillis, maxMillis);
        }
    }

    /**
     * Milliseconds for which things are remembered.
     *
     * @param retryWindowMillis how long a row keeps an operation id
     * @param maxIdAheadMillis an id further ahead than this of the leader's clock and of all stored ids is refused
     * @param purgeGraceMillis how old a tombstone gets before it is purged
     */
    public record Retention(long retryWindowMillis, long maxIdAheadMillis, long purgeGraceMillis) {
        public static final Retention DEFAULT = new Retention(60_000, 3_600_000, 600_000);
    }

    /**
     * Counts.
     *
     * @param recentIds how many operation ids a row keeps, and how many operations one fold takes
     * @param cachedKeys how many keys a leader keeps at hand before it packs idle ones
     * @param cachedBytes how much their values may take before it does
     * @param laneCachedBytes the same limit for all leaders of a lane together
     * @param packedBytes how much packed keys may take, of all leaders of a lane, before these are forgotten
     * @param pendingOperations how many operations may wait at one leader
     * @param missedKeys how many keys are noted for a member that missed them; beyond that digests are compared
     * @param pageSize how many rows one message of the background work carries at most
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
        public static final Limits DEFAULT = new Limits(50, 10_000, 1 << 20, 16 << 20, 1 << 20, 10_000, 1_000, 256);
    }
}
