package io.trivet.core.consensus.leader;

import io.trivet.core.codec.RowCodec;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The keys that a leader keeps in memory, the longest unused first. Beyond a limit, idle ones that may be forgotten are
 * packed, and forgotten when there is no room for that either.
 */
public final class KeyCache {
    private static final int EVICTION_CANDIDATES = 16;

    private final Leader leader;
    private final Map<Bytes, KeyQueue> queues = new LinkedHashMap<>(16, 0.75f, true);
    private final PackedRows packed;
    private long bytes;

    KeyCache(Leader leader) {
        this.leader = leader;
        this.packed = new PackedRows(leader);
    }

    KeyQueue get(Bytes key) {
        KeyQueue queue = queues.get(key);
        if (queue == null) {
            queue = new KeyQueue(leader, key);
            packed.unpack(queue);
            evictIfNeeded(1);
            queues.put(key, queue);
        }
        return queue;
    }

    boolean contains(Bytes key) {
        return queues.containsKey(key) || packed.contains(key);
    }

    /**
     * A key may go only when nothing of it is pending and the leader's own acceptor holds exactly what is known: after
     * verification the own row is what the next operation on the key will believe.
     */
    private void evictWhile(BooleanSupplier overLimit, int maxCandidates) {
        Iterator<KeyQueue> eldest = queues.values().iterator();
        for (int i = 0; i < maxCandidates && overLimit.getAsBoolean() && eldest.hasNext(); i++) {
            KeyQueue queue = eldest.next();
            boolean watermark = queue.key().equals(PurgeWatermark.KEY);
            // Evict a key only if no write is pending and the local replica stores exactly the chosen row (F7).
            if (!watermark && queue.isIdle() && queue.chosenRow().isStoredLocally()) {
                eldest.remove();
                addBytes(-queue.chosenRow().valueBytes());
                pack(queue);
            }
        }
    }

    private void evictIfNeeded(int newKeys) {
        evictWhile(() -> exceedsLimits(newKeys), EVICTION_CANDIDATES);
    }

    void shrinkTo(long maxBytes) {
        evictWhile(() -> bytes > maxBytes, queues.size());
    }

    /** Large values are not packed: each would displace thousands of small ones. */
    private void pack(KeyQueue queue) {
        if (queue.chosenRow().isStoredLocally()
                && !leader.hasEnded()
                && queue.chosenRow().valueBytes() <= KeyState.Content.LARGE_BYTES) {
            packed.put(queue.key(), queue.chosenRow().row());
        }
    }

    private boolean exceedsLimits(int newKeys) {
        ConsensusSettings.Limits limits = leader.settings().limits();
        return queues.size() + newKeys > limits.cachedKeys() || bytes > limits.cachedBytes();
    }

    /** A known value has become so much larger, or smaller. */
    void addBytes(long delta) {
        if (leader.hasEnded()) {
            return;
        }
        bytes += delta;
        if (delta > 0) {
            evictIfNeeded(0);
        }
        leader.lane().cacheBudget().addBytes(this, delta);
    }

    /** Known keys that the own acceptor does not hold yet: they cannot be forgotten. */
    List<KeyQueue> notStoredLocally() {
        return queues.values().stream()
                .filter(queue -> !queue.chosenRow().isStoredLocally())
                .toList();
    }

    /**
     * Of which the own acceptor may hold something else than what is known: whoever lists keys does not find these
     * stored as they are. A deletion, for instance, may be stored here and never be chosen.
     */
    public List<Bytes> dirtyKeys() {
        return queues.values().stream()
                .filter(queue -> !queue.chosenRow().isStoredLocally() || queue.hasTasks())
                .map(KeyQueue::key)
                .toList();
    }

    List<KeyQueue> all() {
        return List.copyOf(queues.values());
    }

    /** More is kept than should be: because the own acceptor does not hold it yet, or nobody came since it could go. */
    boolean isFull() {
        return queues.size() > leader.settings().limits().cachedKeys()
                || bytes > 0 && leader.lane().cacheBudget().isFull();
    }

    /** No room for this key, until others can be forgotten. */
    boolean hasNoRoomFor(Bytes key) {
        boolean tooMany = queues.size() > 2 * leader.settings().limits().cachedKeys() + EVICTION_CANDIDATES;
        boolean tooLarge = bytes > leader.settings().limits().cachedBytes()
                && leader.lane().cacheBudget().isFull();
        return (tooMany || tooLarge) && !queues.containsKey(key);
    }

    void startWaitingTasks() {
        all().forEach(KeyQueue::startWaitingTasks);
    }

    void clear(int leaderHint) {
        List<KeyQueue> all = new ArrayList<>(queues.values());
        queues.clear();
        leader.lane().cacheBudget().remove(this, bytes);
        bytes = 0;
        // Packed rows are cached rows too, and another leader may have changed them (R15).
        packed.clear();
        all.forEach(queue -> queue.end(leaderHint));
    }

    /**
     * What one leader knows of keys that nobody has used lately, as bytes. Known it is all the same: an entry goes when its
     * key is used again, and all go with the leadership.
     */
    static final class PackedRows {
        /** Of an entry beside its key and row: the objects of the map and the arrays. */
        private static final int ENTRY_OVERHEAD_BYTES = 120;

        /** Stands for a key that is known to be absent. */
        private static final byte[] ABSENT = {};

        private final Leader leader;
        private final PackedBudget room;
        private final Map<Bytes, byte[]> rows = new LinkedHashMap<>();
        private long bytes;

        PackedRows(Leader leader) {
            this.leader = leader;
            this.room = leader.lane().room();
        }

        /** The own acceptor holds exactly this; so it may be dropped, as the longest unused are when there is no room. */
        void put(Bytes key, Optional<Row> known) {
            byte[] row = known.map(RowCodec::pack).orElse(ABSENT);
            if (rows.isEmpty()) {
                room.enter();
            }
            rows.put(key, row);
            bytes += weight(key, row);
            Iterator<Map.Entry<Bytes, byte[]>> eldest = rows.entrySet().iterator();
            while (bytes > room.part()) {
                Map.Entry<Bytes, byte[]> entry = eldest.next();
                eldest.remove();
                onRemoved(entry.getKey(), entry.getValue());
            }
        }

        boolean contains(Bytes key) {
            return rows.containsKey(key);
        }

        /** Takes out what is known of this key, and has the queue know it. */
        void unpack(KeyQueue queue) {
            byte[] row = rows.remove(queue.key());
            if (row != null) {
                onRemoved(queue.key(), row);
                Optional<Row> known = row == ABSENT ? Optional.empty() : Optional.of(RowCodec.unpack(row));
                queue.chosenRow().restore(known, true);
                report(queue.key(), known);
            }
        }

        /** A leader that holds still has a new ballot already, and finds out later whether it knows anything under it. */
        private void report(Bytes key, Optional<Row> known) {
            if (!leader.isPaused()) {
                leader.env().listener().onLearned(leader.proposer().partition(), leader.ballot(), key, known);
            }
        }

        private void onRemoved(Bytes key, byte[] row) {
            bytes -= weight(key, row);
            if (rows.isEmpty()) {
                room.leave();
            }
        }

        void clear() {
            if (!rows.isEmpty()) {
                room.leave();
            }
            rows.clear();
            bytes = 0;
        }

        private static long weight(Bytes key, byte[] row) {
            return ENTRY_OVERHEAD_BYTES + key.length() + row.length;
        }
    }
}
