package io.trivet.core.consensus.cache;

import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The chosen rows of evicted keys, serialized to save memory. */
final class PackedRows {
    /** The estimated size of the map entry and the object headers. */
    private static final int ENTRY_OVERHEAD_BYTES = 120;

    /** Marks a key that is known to have no row. */
    private static final byte[] ABSENT = {};

    private final Leadership leadership;
    private final KeyCacheBudget budget;
    private final Map<Bytes, byte[]> rows = new LinkedHashMap<>();
    private long bytes;

    PackedRows(Leadership leadership, KeyCacheBudget budget) {
        this.leadership = leadership;
        this.budget = budget;
    }

    /** The row must be stored locally, because the oldest entries are dropped when memory runs out. */
    void put(Bytes key, Optional<Row> known) {
        byte[] row = known.map(RowCodec::pack).orElse(ABSENT);
        if (rows.isEmpty()) {
            budget.addPackingCache();
        }
        rows.put(key, row);
        bytes += weight(key, row);
        Iterator<Map.Entry<Bytes, byte[]>> eldest = rows.entrySet().iterator();
        while (bytes > budget.packedBytesPerCache()) {
            Map.Entry<Bytes, byte[]> entry = eldest.next();
            eldest.remove();
            onRemoved(entry.getKey(), entry.getValue());
        }
    }

    boolean contains(Bytes key) {
        return rows.containsKey(key);
    }

    /** Moves the key's row into the queue, if the row is packed. */
    void unpack(KeyQueue queue) {
        byte[] row = rows.remove(queue.key());
        if (row != null) {
            onRemoved(queue.key(), row);
            Optional<Row> known = row == ABSENT ? Optional.empty() : Optional.of(RowCodec.unpack(row));
            queue.chosenRow().restore(known, true);
            report(queue.key(), known);
        }
    }

    /** A paused leader may have a new ballot, and does not know yet whether its cache is valid under it. */
    private void report(Bytes key, Optional<Row> known) {
        if (!leadership.isPaused()) {
            leadership.env().listener().onLearned(leadership.partition(), leadership.ballot(), key, known);
        }
    }

    private void onRemoved(Bytes key, byte[] row) {
        bytes -= weight(key, row);
        if (rows.isEmpty()) {
            budget.removePackingCache();
        }
    }

    void clear() {
        if (!rows.isEmpty()) {
            budget.removePackingCache();
        }
        rows.clear();
        bytes = 0;
    }

    private static long weight(Bytes key, byte[] row) {
        return ENTRY_OVERHEAD_BYTES + key.length() + row.length;
    }
}
