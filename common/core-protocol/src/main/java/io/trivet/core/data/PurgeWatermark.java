package io.trivet.core.data;

import java.util.Optional;

/**
 * The newest operation id, highest clock and highest stamp among all purged keys of a partition.
 *
 * <p>Purging a tombstone also removes its operation ids, so a delayed retry could be applied twice (F13). To prevent
 * that, every new row inherits the watermark (R1). The watermark is replicated as an ordinary row under the empty key,
 * which clients cannot use.
 *
 * @param highestStamp shows whether a watcher may have missed a tombstone; stored in the row's ETag field
 * @param fencingFloor every write gets a fencing number above it. A restore raises it. It is stored in the row's
 *     version field.
 */
public record PurgeWatermark(OperationId newestId, VectorClock clock, RowStamp highestStamp, long fencingFloor) {
    public static final Bytes KEY = Bytes.EMPTY;
    public static final PurgeWatermark NONE = new PurgeWatermark(OperationId.NONE, VectorClock.NONE, RowStamp.NONE, 0);
    private static final KeyState.Content EMPTY_VALUE = new KeyState.Content.Value(Bytes.EMPTY, "");

    public static PurgeWatermark of(Optional<Row> row) {
        return row.map(r -> new PurgeWatermark(
                        r.state().recent().newestDroppedId(),
                        r.state().clock(),
                        r.state().etag(),
                        r.state().version() - 1))
                .orElse(NONE);
    }

    /** Returns the watermark that must be chosen before this tombstone is purged. */
    public PurgeWatermark covering(Row tombstone) {
        KeyState state = tombstone.state();
        return new PurgeWatermark(
                OperationId.max(newestId, state.newestId()),
                clock.merge(state.clock()),
                RowStamp.max(tombstone.stamp(), highestStamp),
                fencingFloor);
    }

    public PurgeWatermark withFencingFloorAtLeast(long floor) {
        return new PurgeWatermark(newestId, clock, highestStamp, Math.max(fencingFloor, floor));
    }

    public KeyState toState(long wallClockMillis) {
        return new KeyState(
                EMPTY_VALUE,
                highestStamp,
                fencingFloor + 1,
                KeyState.NEVER,
                wallClockMillis,
                clock,
                RecentOperations.droppedUpTo(newestId));
    }

    public KeyState absentKeyState() {
        return KeyState.absent(clock, newestId);
    }
}
