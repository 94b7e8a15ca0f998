package io.trivet.core.listing;

import io.trivet.core.data.KeySpan;
import java.util.List;

/** Asks a lane for a page of keys in these partitions. Only leaders that have verified their stored rows answer. */
public record LaneQuery(List<Integer> partitions, KeySpan span, int limit, boolean includeValues, long snapshotId) {
    public static final long NO_SNAPSHOT = 0;

    /** Leaves out the keys that would need a read, and so waits for no intent. The ids of snapshots are odd. */
    public static final long ESTIMATE = 2;

    boolean needsMark() {
        return snapshotId != NO_SNAPSHOT && snapshotId != ESTIMATE;
    }
}
