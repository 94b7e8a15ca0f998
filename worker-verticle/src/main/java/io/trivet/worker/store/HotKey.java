package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.RowDigest;
import io.trivet.core.data.RowStamp;
import java.util.Arrays;

/**
 * The memory of one frequently written key. It knows the key's newest row, so that PostgreSQL does not have to compare
 * the stamps.
 *
 * <p>A write only overwrites numbers and bytes. New objects would outlive the young generation of the heap, and cause
 * frequent full collections.
 */
final class HotKey {

    /** Covers this object, its key's objects and its map entries. */
    private static final int OVERHEAD_BYTES = 280;

    private static final int BUFFER_STEP_BYTES = 128;
    private static final byte[] NO_BYTES = {};

    private final RowColumns.PrimaryKey key;
    private final HighestStamp sent = new HighestStamp();
    private final HighestStamp committed = new HighestStamp();

    /** The committed row is in the buffer if it was logged. Otherwise the length is 0, and only its digest is known. */
    private byte[] buffer = NO_BYTES;

    private int length;
    private long digest;
    private long lastRecord;
    private boolean needsMove;
    private int writesInFlight;
    private int recentWrites;

    HotKey(RowColumns.PrimaryKey key) {
        this.key = key;
    }

    RowColumns.PrimaryKey key() {
        return key;
    }

    /** Returns false if the key already has a row with this stamp or a higher stamp, possibly still in flight. */
    boolean startWrite(RowStamp stamp) {
        writesInFlight++;
        recentWrites++;
        return sent.raise(stamp);
    }

    /** Whether the log, or a write before the one that has just started, may have a higher row than the table. */
    boolean isAheadOfTable() {
        return needsMove || writesInFlight > 1;
    }

    /** Until the table has answered the first write, it may hold a higher row than any that was sent. */
    boolean isKnown() {
        return committed.ballot >= 0;
    }

    void onStoredInTable(RowStamp stamp, long rowDigest) {
        sent.raise(stamp);
        if (committed.raise(stamp)) {
            length = 0;
            digest = rowDigest;
            needsMove = false;
        }
        writesInFlight--;
    }

    void onLogged(RowStamp stamp, byte[] packed, long record) {
        committed.raise(stamp);
        System.arraycopy(packed, 0, buffer, 0, packed.length);
        length = packed.length;
        lastRecord = record;
        needsMove = true;
        writesInFlight--;
    }

    /** Finishes a write that {@link #startWrite} has refused. All earlier writes have committed by now. */
    RowStatus onSkipped(Row row) {
        writesInFlight--;
        if (committed.compareTo(row.stamp()) != 0) {
            return RowStatus.SUPERSEDED;
        }
        boolean same = length > 0 ? row().equals(row) : digest == RowDigest.of(key.key(), row, RowColumns.DIGEST_SEED);
        return same ? RowStatus.STORED : RowStatus.CONFLICT;
    }

    /** A row that was logged during the move still needs its own move. */
    void onMoved(RowStamp stamp) {
        needsMove &= committed.compareTo(stamp) != 0;
    }

    /** Whether the log has a newer row than the table. */
    boolean needsMove() {
        return needsMove;
    }

    Row row() {
        return RowCodec.unpack(buffer);
    }

    long lastRecord() {
        return lastRecord;
    }

    /** Adds the newest write to a record. It may refer to the previous row, unless that is about to leave the log. */
    void addTo(LogRecord record, byte[] packed, long checkpoint) {
        boolean hasPrevious = writesInFlight == 1 && lastRecord > checkpoint;
        record.add(key, packed, buffer, hasPrevious ? length : 0);
    }

    /** Whether the table alone describes this key, given the last record that was deleted from the log. */
    boolean mayBeForgotten(long lastDeletedRecord) {
        return writesInFlight == 0 && lastRecord <= lastDeletedRecord;
    }

    /** Returns the number of writes since the last call. */
    int takeRecentWrites() {
        int writes = recentWrites;
        recentWrites = 0;
        return writes;
    }

    /** Returns the bytes by which the buffer must grow for a row. */
    int missingBytes(int rowBytes) {
        return rowBytes <= buffer.length ? 0 : rowBytes - buffer.length + BUFFER_STEP_BYTES;
    }

    void grow(int bytes) {
        buffer = Arrays.copyOf(buffer, buffer.length + bytes);
    }

    long heapBytes() {
        return OVERHEAD_BYTES + key.key().length() + buffer.length;
    }

    private static final class HighestStamp {
        private long ballot = -1;
        private long step;

        int compareTo(RowStamp other) {
            int byBallot = Long.compare(ballot, other.ballot().bits());
            return byBallot != 0 ? byBallot : Long.compare(step, other.step());
        }

        boolean raise(RowStamp other) {
            boolean higher = compareTo(other) < 0;
            if (higher) {
                ballot = other.ballot().bits();
                step = other.step();
            }
            return higher;
        }
    }
}
