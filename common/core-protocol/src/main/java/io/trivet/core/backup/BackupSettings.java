package io.trivet.core.backup;

import io.trivet.core.topology.RoundTrips;

/**
 * The sizes and times of a backup.
 *
 * @param roundMillis how long the gateway copies before it takes the changes
 * @param holdMillis how long a leader holds its writes at most, unless that has repeatedly been too short. Distant
 *     replicas add their round trips.
 * @param pauseMillis the time after a round that has failed, so that clients can write between two holds
 * @param patienceMillis the backup fails after this time without a copied page
 */
public record BackupSettings(
        int pageKeys,
        long requestTimeoutMillis,
        long roundMillis,
        int holdMillis,
        long pauseMillis,
        long patienceMillis) {
    private static final int PAGE_KEYS = 1_000;
    private static final long REQUEST_TIMEOUT_MILLIS = 2_000;
    private static final long ROUND_MILLIS = 1_000;
    private static final int HOLD_MILLIS = 100;
    private static final long PAUSE_MILLIS = 300;
    private static final long PATIENCE_MILLIS = 60_000;

    public static final BackupSettings DEFAULTS = new BackupSettings(
            PAGE_KEYS, REQUEST_TIMEOUT_MILLIS, ROUND_MILLIS, HOLD_MILLIS, PAUSE_MILLIS, PATIENCE_MILLIS);

    /** The size of a response. A single value may exceed it. */
    static final int PAGE_BYTES = 512 << 10;

    /** No leader holds its writes for longer, apart from the time for round trips. */
    private static final int MAX_HOLD_MILLIS = 800;

    private static final int SHORT_HOLDS = 10;

    private static final int HOLD_ROUND_TRIPS = 3;

    /** On a slow cluster, a short hold always ends before the last leader has answered. */
    int holdMillis(int failedHolds) {
        int doublings = Math.min(failedHolds / SHORT_HOLDS, 10);
        return Math.min(MAX_HOLD_MILLIS, holdMillis << doublings);
    }

    /** A hold must last until the running writes have ended, all leaders have answered, and the check has arrived. */
    static long limitedHoldMillis(int requestedMillis, RoundTrips roundTrips) {
        long roundMillis = roundTrips.longestMillis() + roundTrips.commitMillis();
        return Math.min(requestedMillis, MAX_HOLD_MILLIS) + HOLD_ROUND_TRIPS * roundMillis;
    }
}
