package io.trivet.core.data;

import java.util.Optional;

/**
 * The state that belongs to a whole partition. It is replicated as an ordinary row under the empty key, which clients
 * cannot use.
 *
 * <p>The first three components are the <em>purge watermark</em>: the newest operation id, highest fencing number and
 * highest stamp among all purged keys. Purging a tombstone also removes its operation ids, so a delayed retry could be
 * applied twice (rule watermark-before-purge). So every new row inherits the watermark (rule inherit-the-watermark).
 *
 * @param highestStamp shows whether a watcher may have missed a tombstone; stored in the row's ETag field
 * @param fencingFloor every write gets a fencing number above it. A restore raises it. It is stored in the row's
 *     version field.
 * @param sites the plan and the receipts of a linked site; stored as the row's value, and empty without a plan
 * @param historyRules the prefixes whose keys keep a history (rule record-every-change); stored as the row's history
 * @param expiredUpTo values that expire up to this time have expired, whatever a leader's clock says
 *     (rule follow-the-stored-time); stored as the time of the row
 */
public record PartitionMetadata(
        OperationId newestId,
        long fencingNumber,
        RowStamp highestStamp,
        long fencingFloor,
        Bytes sites,
        Bytes historyRules,
        long expiredUpTo) {
    public static final Bytes KEY = Bytes.EMPTY;
    public static final PartitionMetadata NONE =
            new PartitionMetadata(OperationId.NONE, 0, RowStamp.NONE, 0, Bytes.EMPTY, Bytes.EMPTY, 0);

    public static PartitionMetadata of(Optional<Row> row) {
        return row.map(r -> new PartitionMetadata(
                        r.state().recent().newestDroppedId(),
                        r.state().fencingNumber(),
                        r.state().etag(),
                        r.state().version() - 1,
                        r.state().content() instanceof KeyState.Content.Value value ? value.bytes() : Bytes.EMPTY,
                        r.state().history().bytes(),
                        r.state().writtenAt()))
                .orElse(NONE);
    }

    /** Returns the metadata that must be chosen before this tombstone is purged. */
    public PartitionMetadata covering(Row tombstone) {
        KeyState state = tombstone.state();
        return new PartitionMetadata(
                OperationId.max(newestId, state.newestId()),
                Math.max(fencingNumber, state.fencingNumber()),
                RowStamp.max(tombstone.stamp(), highestStamp),
                fencingFloor,
                sites,
                historyRules,
                expiredUpTo);
    }

    /** Whether this row is a tombstone that may have been purged. Such a row holds nothing that could be lost. */
    public boolean covers(Row row) {
        PartitionMetadata raised = covering(row);
        // A linked site keeps the fencing numbers of some keys in its own field.
        return row.isTombstone()
                && row.state().intent().isEmpty()
                && row.state().history().isEmpty()
                && equals(sites.isEmpty() ? raised : raised.withFencingNumber(fencingNumber));
    }

    public PartitionMetadata withFencingFloorAtLeast(long floor) {
        return new PartitionMetadata(
                newestId, fencingNumber, highestStamp, Math.max(fencingFloor, floor), sites, historyRules, expiredUpTo);
    }

    public PartitionMetadata withFencingNumber(long other) {
        return new PartitionMetadata(newestId, other, highestStamp, fencingFloor, sites, historyRules, expiredUpTo);
    }

    public PartitionMetadata withSites(Bytes other) {
        return new PartitionMetadata(
                newestId, fencingNumber, highestStamp, fencingFloor, other, historyRules, expiredUpTo);
    }

    public PartitionMetadata withHistoryRules(Bytes other) {
        return new PartitionMetadata(newestId, fencingNumber, highestStamp, fencingFloor, sites, other, expiredUpTo);
    }

    public PartitionMetadata withExpiredUpTo(long other) {
        return new PartitionMetadata(newestId, fencingNumber, highestStamp, fencingFloor, sites, historyRules, other);
    }

    public KeyState toState() {
        KeyState state = new KeyState(
                new KeyState.Content.Value(sites, ""),
                highestStamp,
                fencingFloor + 1,
                KeyState.NEVER,
                expiredUpTo,
                KeyClock.of(fencingNumber),
                RecentOperations.droppedUpTo(newestId));
        return state.withHistory(new StoredHistory(historyRules, KeyState.NEVER));
    }

    public KeyState absentKeyState() {
        return KeyState.absent(fencingNumber, newestId);
    }
}
