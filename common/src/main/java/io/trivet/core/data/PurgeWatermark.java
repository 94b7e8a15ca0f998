package io.trivet.core.data;

import java.util.Optional;

/**
 * What remains of purged keys, one per partition: the newest operation id, the highest clock and the highest stamp of
 * any of them. It is a row under the empty key, which no client can use, and lives as any other row does.
 *
 * @param highestStamp tells those who watch whether they can have missed a tombstone; it stands where other rows have an ETag
 */
public record PurgeWatermark(OperationId newestId, VectorClock clock, Stamp highestStamp) {
    public static final Bytes KEY = Bytes.EMPTY;
    public static final PurgeWatermark NONE = new PurgeWatermark(OperationId.NONE, VectorClock.NONE, Stamp.NONE);
    private static final KeyState.Content EMPTY_VALUE = new KeyState.Content.Value(Bytes.EMPTY, "");

    public static PurgeWatermark of(Optional<Row> row) {
        return row.map(r -> new PurgeWatermark(
                        r.state().recent().newestDroppedId(),
                        r.state().clock(),
                        r.state().etag()))
                .orElse(NONE);
    }

    /** Raised so as to cover this row, which is about to be purged. */
    public PurgeWatermark covering(Row tombstone) {
        KeyState state = tombstone.state();
        return new PurgeWatermark(
                OperationId.max(newestId, state.recent().newestId()),
                clock.merge(state.clock()),
                Stamp.max(tombstone.stamp(), highestStamp));
    }

    public KeyState toState(long wallClockMillis) {
        return new KeyState(
                EMPTY_VALUE,
                highestStamp,
                1,
                KeyState.NEVER,
                wallClockMillis,
                clock,
                RecentOperations.droppedUpTo(newestId));
    }

    public KeyState absentKeyState() {
        return KeyState.absent(clock, newestId);
    }
}
