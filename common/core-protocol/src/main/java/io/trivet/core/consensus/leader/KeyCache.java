package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * A leader's LRU cache of keys, each with its {@link KeyQueue}. Evicted rows move to a more compact second level,
 * {@link PackedRows}, before they are dropped.
 */
public final class KeyCache {
    private static final int EVICTION_CANDIDATES = 16;

    private final Leader leader;
    private final Map<Bytes, KeyQueue> queues = new LinkedHashMap<>(16, 0.75f, true);

    /** Includes all dirty keys, so that a listing does not have to visit the whole cache. */
    private final Set<KeyQueue> possiblyDirty = new LinkedHashSet<>();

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
     * Evicts only idle keys whose chosen row is stored locally. A verified leader reloads keys from its local replica,
     * and could otherwise serve a row that was never chosen (F7).
     */
    private void evictWhile(BooleanSupplier overLimit, int maxCandidates) {
        Iterator<KeyQueue> eldest = queues.values().iterator();
        for (int i = 0; i < maxCandidates && overLimit.getAsBoolean() && eldest.hasNext(); i++) {
            KeyQueue queue = eldest.next();
            boolean watermark = queue.key().equals(PurgeWatermark.KEY);
            if (!watermark && queue.isIdle() && queue.chosenRow().isStoredLocally()) {
                eldest.remove();
                if (queue.isMarkedDirty()) {
                    possiblyDirty.remove(queue);
                }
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

    /** Accounts for a change in the size of a cached value. */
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

    List<KeyQueue> notStoredLocally() {
        return queues.values().stream()
                .filter(queue -> !queue.chosenRow().isStoredLocally())
                .toList();
    }

    /**
     * Returns the keys whose local row may differ from the chosen row. A key listing must not trust the storage for
     * these keys. For example, a stored tombstone may never be chosen.
     */
    public List<Bytes> dirtyKeys() {
        possiblyDirty.removeIf(KeyQueue::tryMarkClean);
        return possiblyDirty.stream().map(KeyQueue::key).toList();
    }

    /** If a key is neither known nor {@link #isLoading}, a verified leader's own replica stores its chosen row. */
    public boolean isKnown(Bytes key) {
        return queues.containsKey(key) && queues.get(key).chosenRow().isKnown();
    }

    /** Meanwhile the local replica may store a restamped row that is not chosen yet. */
    public boolean isLoading(Bytes key) {
        return queues.containsKey(key) && !isKnown(key) && queues.get(key).hasTasks();
    }

    /** Returns the chosen row of a key that {@link #isKnown}, without waiting for the key's running write. */
    public Optional<Row> knownRow(Bytes key) {
        return queues.get(key).chosenRow().row();
    }

    void onMarkedDirty(KeyQueue queue) {
        possiblyDirty.add(queue);
    }

    /** Visits the chosen rows that the local replica may lack. */
    public void forEachUnstoredRow(BiConsumer<Bytes, Row> visitor) {
        notStoredLocally().forEach(queue -> queue.chosenRow().row().ifPresent(row -> visitor.accept(queue.key(), row)));
    }

    List<KeyQueue> all() {
        return List.copyOf(queues.values());
    }

    /** Whether the cache exceeds its limits, usually because rows that are not stored locally cannot be evicted. */
    boolean isFull() {
        return queues.size() > leader.settings().limits().cachedKeys()
                || bytes > 0 && leader.lane().cacheBudget().isFull();
    }

    /** Whether the cache is so far above its limits that it cannot admit this key. */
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
        possiblyDirty.clear();
        leader.lane().cacheBudget().remove(this, bytes);
        bytes = 0;
        // Packed rows are cached rows too, and another leader may have changed them (R15).
        packed.clear();
        all.forEach(queue -> queue.end(leaderHint));
    }

    /** The chosen rows of evicted keys, serialized to save memory. */
    private static final class PackedRows {
        /** The estimated size of the map entry and the object headers. */
        private static final int ENTRY_OVERHEAD_BYTES = 120;

        /** Marks a key that is known to have no row. */
        private static final byte[] ABSENT = {};

        private final Leader leader;
        private final KeyCacheBudget budget;
        private final Map<Bytes, byte[]> rows = new LinkedHashMap<>();
        private long bytes;

        PackedRows(Leader leader) {
            this.leader = leader;
            this.budget = leader.lane().cacheBudget();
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
            if (!leader.isPaused()) {
                leader.env().listener().onLearned(leader.proposer().partition(), leader.ballot(), key, known);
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
}
