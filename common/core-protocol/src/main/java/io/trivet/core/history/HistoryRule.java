package io.trivet.core.history;

import io.trivet.core.data.Bytes;
import java.time.Duration;

/**
 * Makes the keys of a prefix keep their earlier versions.
 *
 * @param versions the limit for the earlier versions of each key
 * @param ageMillis how long a version is kept after it was replaced
 * @param since no history is known to be complete before this wall-clock time
 * @param enforcedAgeMillis the age that all partitions are known to follow. It is 0 until all have a new rule
 *     (rule install-history-rule-everywhere).
 */
public record HistoryRule(Bytes prefix, int versions, long ageMillis, long since, long enforcedAgeMillis) {
    public static final int MAX_VERSIONS = 100;
    public static final HistoryRule DEFAULT =
            new HistoryRule(Bytes.EMPTY, 10, Duration.ofDays(7).toMillis(), 0, 0);

    /** Returns the earliest time for an undo. A key without a history has not changed since then. */
    public long earliest(long wallClockMillis) {
        return Math.max(since, wallClockMillis - enforcedAgeMillis);
    }

    /** Leaders get this form. They need its start, so that no revert restores a version from a stopped rule. */
    public HistoryRule announcedAt(long wallClockMillis) {
        return new HistoryRule(prefix, versions, ageMillis, earliest(wallClockMillis), enforcedAgeMillis);
    }

    /** Call this once all partitions follow the rule. A longer age does not bring dropped versions back. */
    public HistoryRule enforcedAt(long wallClockMillis) {
        return new HistoryRule(prefix, versions, ageMillis, earliest(wallClockMillis), ageMillis);
    }
}
