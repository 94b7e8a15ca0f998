package io.trivet.core.quota.counting;

import io.trivet.core.data.ListedKey;
import io.trivet.core.quota.QuotaUse;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts the tombstones that a healthy cluster would not have purged yet. It keeps only a few sums, by their age. */
final class RecentTombstones {
    private static final int SUMS_PER_GRACE = 10;

    /** A history keeps its tombstone for as long as it has versions. */
    private static final long NEVER_OVERDUE = Long.MAX_VALUE;

    private final long graceMillis;
    private final NavigableMap<Long, QuotaUse> byTime = new TreeMap<>();

    RecentTombstones(long graceMillis) {
        this.graceMillis = graceMillis;
    }

    /** Notes that a row was added or, with the negative of its use, removed. */
    void add(ListedKey row, QuotaUse use, long wallClockMillis) {
        long written = Math.min(row.metadata().writtenAt(), wallClockMillis);
        long time =
                row.historyBytes() > 0 ? NEVER_OVERDUE : written - written % Math.ceilDiv(graceMillis, SUMS_PER_GRACE);
        if (use.deletedKeys() != 0 && time >= wallClockMillis - graceMillis) {
            byTime.merge(time, use, QuotaUse::plus);
        }
    }

    /** Returns the part of the whole use that only waits for a purge. */
    QuotaUse overdueIn(QuotaUse whole, long wallClockMillis) {
        byTime.headMap(wallClockMillis - graceMillis).clear();
        QuotaUse recent = byTime.values().stream().reduce(QuotaUse.NONE, QuotaUse::plus);
        QuotaUse rest = whole.minus(recent.atLeastZero());
        return new QuotaUse(0, rest.deletedBytes(), 0, rest.deletedKeys(), rest.deletedBytes()).atLeastZero();
    }
}
