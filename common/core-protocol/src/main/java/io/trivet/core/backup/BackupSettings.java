package io.trivet.core.backup;

/**
 * The sizes and times of a backup.
 *
 * @param roundMillis how long the gateway copies before it takes the changes
 * @param holdMillis how long a leader holds its writes at most, unless that has repeatedly been too short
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
    public static final BackupSettings DEFAULTS = new BackupSettings(1_000, 2_000, 1_000, 100, 300, 60_000);

    /** The size of a response. A single value may exceed it. */
    static final int PAGE_BYTES = 512 << 10;

    /** No leader holds its writes for longer, whatever the request says. */
    static final int MAX_HOLD_MILLIS = 800;

    private static final int SHORT_HOLDS = 10;

    /** On a slow or distant cluster, a short hold always ends before the last leader has answered. */
    int holdMillis(int failedHolds) {
        int doublings = Math.min(failedHolds / SHORT_HOLDS, 10);
        return Math.min(MAX_HOLD_MILLIS, holdMillis << doublings);
    }
}
