package io.trivet.core.link;

/**
 * The sizes and times of links.
 *
 * @param pauseMillis the time between two rounds that have brought everything
 * @param pageBytes a partition's page ends once it has this size
 * @param pullBytes a source asks no further partitions once its response has this size
 * @param logBytes the memory for the recently changed keys of one partition
 * @param scanKeys the keys that a scan examines for one page
 * @param renewMillis a partition with changes renews its ballot this often. A scan resends the rows of one ballot.
 */
public record LinkSettings(
        long pauseMillis, int pageBytes, int pullBytes, int logBytes, int scanKeys, long renewMillis) {
    private static final long PAUSE_MILLIS = 100;
    private static final int PAGE_BYTES = 64 << 10;
    private static final int PULL_BYTES = 1 << 20;
    private static final int LOG_BYTES = 128 << 10;
    private static final int SCAN_KEYS = 512;
    private static final long RENEW_MILLIS = 600_000;

    public static final LinkSettings DEFAULTS =
            new LinkSettings(PAUSE_MILLIS, PAGE_BYTES, PULL_BYTES, LOG_BYTES, SCAN_KEYS, RENEW_MILLIS);
}
