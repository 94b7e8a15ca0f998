package io.trivet.worker.store;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.RowStamp;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides which rows of a lane go to the table {@code log} instead of the table {@code rows}, and keeps these rows in
 * memory. The row of a key is the higher of its rows in the two tables.
 *
 * <p>Appending is much cheaper than an upsert, but {@link LogMover} must upsert each key's last row later. So only keys
 * that are written repeatedly use the log. Any new row may go to either table, so a full log never delays a write.
 */
final class RowLog {

    private static final int MAX_VALUE_BYTES = 4 << 10;
    private static final int RECENT_KEYS = 1 << 13;

    /** A key saves work only from its second write between two checkpoints. */
    private static final int MIN_RECENT_WRITES = 2;

    private final StoreSettings.Log settings;
    private final Map<Integer, Map<Bytes, HotKey>> partitions = new HashMap<>();
    private final NavigableMap<RowColumns.PrimaryKey, HotKey> inKeyOrder = new TreeMap<>(
            Comparator.comparing(RowColumns.PrimaryKey::key).thenComparingInt(RowColumns.PrimaryKey::partition));
    private final int[] recentKeyHashes = new int[RECENT_KEYS];

    private Append lastAppend = new Append(0, 0);
    private long heapBytes;
    private long loggedBytes;
    private long checkpoint;
    private long lastDeletedRecord;
    private long rowCount;
    private boolean busy;

    RowLog(StoreSettings.Log settings) {
        this.settings = settings;
        this.busy = settings.minRowsPerSecond() == 0;
        lastAppend.onCommitted();
    }

    /** Starts the record of the statement that is being sent. */
    Append startAppend(long record) {
        return new Append(record, lastAppend.number);
    }

    /** Returns the key's memory if the key is hot, or has become hot with this write. */
    Optional<HotKey> track(RowColumns.PrimaryKey key, Row row) {
        rowCount++;
        HotKey hot = keysOf(key.partition()).get(key.key());
        if (hot != null) {
            // Until a clearing has committed, the memory belongs to the old generation.
            return hot.key().generation() == key.generation() ? Optional.of(hot) : Optional.empty();
        }
        if (!busy || !mayBeLogged(row) || isNearlyFull() || !isRepeated(key.key())) {
            return Optional.empty();
        }
        hot = new HotKey(key);
        partitions.computeIfAbsent(key.partition(), first -> new HashMap<>()).put(key.key(), hot);
        inKeyOrder.put(key, hot);
        heapBytes += hot.heapBytes();
        return Optional.of(hot);
    }

    private boolean isRepeated(Bytes key) {
        long hash = KeyHash.hash(key.array());
        int slot = (int) (hash >>> Integer.SIZE) & RECENT_KEYS - 1;
        boolean repeated = recentKeyHashes[slot] == (int) hash;
        recentKeyHashes[slot] = (int) hash;
        return repeated;
    }

    /** A leader may send a tombstone just before its purge, which would then have to wait for a checkpoint. */
    private static boolean mayBeLogged(Row row) {
        return !row.isTombstone() && row.state().variableBytes() <= MAX_VALUE_BYTES;
    }

    private Map<Bytes, HotKey> keysOf(int partition) {
        return partitions.getOrDefault(partition, Collections.emptyMap());
    }

    /** Returns the key's committed row if the table {@code rows} may lack it. */
    Optional<Row> read(int partition, Bytes key) {
        return Optional.ofNullable(keysOf(partition).get(key))
                .filter(HotKey::needsMove)
                .map(HotKey::row);
    }

    List<HotKey> keysToMove(Collection<Integer> selected, Bytes prefix) {
        if (loggedBytes == 0) {
            return List.of();
        } else if (prefix.isEmpty()) {
            return selected.stream()
                    .flatMap(partition -> keysOf(partition).values().stream())
                    .filter(HotKey::needsMove)
                    .toList();
        }
        return inKeyOrder.subMap(lowestAt(prefix), lowestAt(prefix.prefixEnd())).values().stream()
                .filter(hot -> hot.needsMove() && selected.contains(hot.key().partition()))
                .toList();
    }

    private static RowColumns.PrimaryKey lowestAt(Bytes key) {
        return new RowColumns.PrimaryKey(Integer.MIN_VALUE, 0, key);
    }

    /** Whether the key is still hot. A key of a cleared partition must not return to the table. */
    boolean contains(HotKey hot) {
        return keysOf(hot.key().partition()).get(hot.key().key()) == hot;
    }

    /** Returns false while the log may have a row of the key. After a purge, a recovery would bring that row back. */
    boolean tryForget(int partition, Bytes key) {
        HotKey hot = keysOf(partition).get(key);
        if (hot != null && hot.mayBeForgotten(lastDeletedRecord)) {
            heapBytes -= keysOf(partition).remove(key).heapBytes();
            inKeyOrder.remove(hot.key());
        }
        return !keysOf(partition).containsKey(key);
    }

    /** Call this when a partition's generation has committed. */
    void dropOlderGenerations(int partition, int generation) {
        forget(keysOf(partition), hot -> hot.key().generation() < generation);
    }

    private void forget(Map<Bytes, HotKey> keys, Predicate<HotKey> filter) {
        for (Iterator<HotKey> all = keys.values().iterator(); all.hasNext(); ) {
            HotKey hot = all.next();
            if (filter.test(hot)) {
                heapBytes -= hot.heapBytes();
                all.remove();
                inKeyOrder.remove(hot.key());
            }
        }
    }

    /** Updates and returns whether the lane is busy. A quiet lane logs nothing, so that psql shows its newest rows. */
    boolean measureLoad(long elapsedMillis) {
        busy = rowCount * 1_000 >= settings.minRowsPerSecond() * elapsedMillis;
        rowCount = 0;
        return busy;
    }

    long loggedBytes() {
        return loggedBytes;
    }

    /** The last quarter of the memory is for the growth of keys that are already hot. */
    boolean isNearlyFull() {
        return heapBytes > settings.heapBytes() / 4 * 3;
    }

    /** Completes when all records sent so far have committed. No later record refers to their rows. */
    Future<Checkpoint> startCheckpoint() {
        long record = lastAppend.number;
        long bytes = loggedBytes;
        checkpoint = record;
        return lastAppend
                .committed
                .future()
                .map(done -> new Checkpoint(record, bytes, keysToMove(partitions.keySet(), Bytes.EMPTY)));
    }

    void finishCheckpoint(Checkpoint finished) {
        lastDeletedRecord = finished.lastRecord();
        loggedBytes -= finished.bytes();
        boolean needsRoom = isNearlyFull();
        for (Map<Bytes, HotKey> keys : partitions.values()) {
            forget(
                    keys,
                    hot -> hot.takeRecentWrites() < MIN_RECENT_WRITES
                            && needsRoom
                            && hot.mayBeForgotten(lastDeletedRecord));
        }
    }

    /** The records up to {@code lastRecord} may be deleted once these keys have been moved. */
    record Checkpoint(long lastRecord, long bytes, List<HotKey> keys) {}

    /** The rows that one statement appends to the log. Reads see them only after the commit. */
    final class Append {
        private final long number;
        private final long previous;
        private final LogRecord record = new LogRecord();
        private final List<LoggedRow> rows = new ArrayList<>();
        private final Promise<Void> committed = Promise.promise();

        /** Later records refer to these very bytes. After a finalization, the row may be packed in another format. */
        private record LoggedRow(HotKey key, RowStamp stamp, byte[] packed) {}

        private Append(long number, long previous) {
            this.number = number;
            this.previous = previous;
        }

        /** Returns false if the row must go to the table {@code rows}. It must be the key's highest row. */
        boolean tryAdd(HotKey hot, Row row) {
            if (!busy || !hot.isKnown() || !mayBeLogged(row) || loggedBytes >= settings.maxLoggedBytes()) {
                return false;
            }
            byte[] packed = RowCodec.pack(row);
            int missing = hot.missingBytes(packed.length);
            if (missing > 0) {
                if (heapBytes + missing > settings.heapBytes()) {
                    return false;
                }
                hot.grow(missing);
                heapBytes += missing;
            }
            int lengthBefore = record.length();
            hot.addTo(record, packed, checkpoint);
            loggedBytes += record.length() - lengthBefore;
            rows.add(new LoggedRow(hot, row.stamp(), packed));
            lastAppend = this;
            return true;
        }

        /** Returns the number of the record before this one, so that a recovery notices a gap. */
        long previous() {
            return previous;
        }

        LogRecord record() {
            return record;
        }

        void onCommitted() {
            rows.forEach(logged -> logged.key.onLogged(logged.stamp, logged.packed, number));
            rows.clear();
            committed.complete();
        }
    }
}
