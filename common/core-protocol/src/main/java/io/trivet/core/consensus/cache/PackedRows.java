package io.trivet.core.consensus.cache;

import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import java.util.Optional;

/** The chosen rows of a leader's evicted keys, serialized into the lane's {@link RowArena}. */
final class PackedRows {

    /** Marks a key that is known to have no row. */
    private static final byte[] ABSENT = {};

    private final Leadership leadership;
    private final RowArena arena;
    private long owner;

    PackedRows(Leadership leadership, RowArena arena) {
        this.leadership = leadership;
        this.arena = arena;
        this.owner = arena.newOwner();
    }

    /** The row must be stored locally, because the oldest entries are dropped when memory runs out. */
    void put(Bytes key, Optional<Row> known) {
        arena.put(owner, key, known.map(RowCodec::pack).orElse(ABSENT));
    }

    boolean contains(Bytes key) {
        return arena.contains(owner, key);
    }

    /** Moves the key's row into the queue, if the row is packed. */
    void unpack(KeyQueue queue) {
        arena.remove(owner, queue.key()).ifPresent(row -> {
            Optional<Row> known = row.length == 0 ? Optional.empty() : Optional.of(RowCodec.unpack(row));
            queue.chosenRow().restore(known, true);
            report(queue.key(), known);
        });
    }

    /** A paused leader may have a new ballot, and does not know yet whether its cache is valid under it. */
    private void report(Bytes key, Optional<Row> known) {
        if (!leadership.isPaused()) {
            leadership.env().listener().onLearned(leadership.partition(), leadership.ballot(), key, known);
        }
    }

    void clear() {
        arena.release(owner);
        owner = arena.newOwner();
    }
}
