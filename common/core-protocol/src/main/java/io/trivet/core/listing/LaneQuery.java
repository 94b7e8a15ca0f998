package io.trivet.core.listing;

import io.trivet.core.data.KeySpan;
import java.util.List;

/**
 * Asks a lane for a page of keys in these partitions. Only leaders that have verified their stored rows answer.
 *
 * @param small see {@link KeyListing.Query}. The lane refuses a larger page with an empty one that has more keys. For
 *     a snapshot, this request also checks that the mark is unchanged, and ends the mark.
 */
public record LaneQuery(
        List<Integer> partitions, KeySpan span, int limit, boolean includeValues, long snapshotId, boolean small) {
    public static final long NO_SNAPSHOT = 0;

    /** Leaves out the keys that would need a read, and so waits for no intent. The ids of snapshots are odd. */
    public static final long ESTIMATE = 2;

    /** The lane has all keys of a small snapshot, so it sets the mark itself. It counts its own ids up from here. */
    public static final long OWN_MARK = 4;

    public LaneQuery(List<Integer> partitions, KeySpan span, int limit, boolean includeValues, long snapshotId) {
        this(partitions, span, limit, includeValues, snapshotId, false);
    }

    LaneQuery withSnapshotId(long id) {
        return new LaneQuery(partitions, span, limit, includeValues, id, small);
    }

    boolean needsMark() {
        return snapshotId != NO_SNAPSHOT && snapshotId != ESTIMATE;
    }
}
