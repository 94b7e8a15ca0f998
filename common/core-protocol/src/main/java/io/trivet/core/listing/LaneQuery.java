package io.trivet.core.listing;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import java.util.List;

/**
 * Asks a lane for a page of keys in the partitions that it leads, and for evidence about those that other lanes lead.
 *
 * @param small see {@link KeyListing.Query}. The lane refuses a larger page. For a snapshot, this request also checks
 *     that the mark is unchanged, and ends the mark.
 * @param witnessed the lane reports its promises for these partitions, and its keys unless that may be wasted work
 * @param needsCopies whether the lane must report the keys of the witnessed partitions
 * @param disputed unless this is empty, the lane lists only these keys, and reads each like a GET
 */
public record LaneQuery(
        List<Integer> partitions,
        KeySpan span,
        int limit,
        boolean includeValues,
        long snapshotId,
        boolean small,
        List<Integer> witnessed,
        boolean needsCopies,
        List<Bytes> disputed) {
    public static final long NO_SNAPSHOT = 0;

    /** Leaves out the keys that would need a read, and so waits for no intent. The ids of snapshots are odd. */
    public static final long ESTIMATE = 2;

    /** A small snapshot has one partition, so its lane sets the mark itself. It counts its own ids up from here. */
    public static final long OWN_MARK = 4;

    public LaneQuery(List<Integer> partitions, KeySpan span, int limit, boolean includeValues, long snapshotId) {
        this(partitions, span, limit, includeValues, snapshotId, false, List.of(), false, List.of());
    }

    /** Returns a partition that selects the lane. */
    public int anyPartition() {
        return (partitions.isEmpty() ? witnessed : partitions).get(0);
    }

    LaneQuery withSnapshotId(long id) {
        return new LaneQuery(partitions, span, limit, includeValues, id, small, witnessed, needsCopies, disputed);
    }

    boolean needsMark() {
        return snapshotId != NO_SNAPSHOT && snapshotId != ESTIMATE && !partitions.isEmpty();
    }
}
