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
    public static final LinkSettings DEFAULTS = new LinkSettings(100, 64 << 10, 1 << 20, 128 << 10, 512, 600_000);
}
