package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.vertx.core.Future;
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
 *
 * <p>A new key is on probation, and is dropped early unless it is used again. Otherwise the keys of a large data set
 * would displace the hot keys. They would also live long enough to fill the old generation of the heap.
 */
public final class KeyCache {
    private static final int EVICTION_CANDIDATES = 16;

    /** Keys on probation get the cache's limit divided by this number. A tiny cache has no probation. */
    private static final int PROBATION_DIVISOR = 16;

    private final Leader leader;
    private final Map<Bytes, KeyQueue> queues = new LinkedHashMap<>(16, 0.75f, true);

    /** Includes all dirty keys, so that a listing does not have to visit the whole cache. */
    private final Set<KeyQueue> possiblyDirty = new LinkedHashSet<>();

    private final Set<KeyQueue> onProbation = new LinkedHashSet<>();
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
            if (!queue.chosenRow().isKnown() && !leader.lane().cacheBudget().wasDropped(key)) {
                startProbation(queue);
            }
            evictIfNeeded(1);
            queues.put(key, queue);
        } else {
            onProbation.remove(queue);
        }
        return queue;
    }

    /** A key that is still busy when its probation ends stays in the cache. */
    private void startProbation(KeyQueue queue) {
        int limit = leader.settings().limits().cachedKeys() / PROBATION_DIVISOR;
        if (limit == 0) {
            return;
        }
        onProbation.add(queue);
        if (onProbation.size() > limit) {
            KeyQueue eldest = onProbation.iterator().next();
            onProbation.remove(eldest);
            if (mayEvict(eldest)) {
                queues.remove(eldest.key());
                onEvicted(eldest);
                leader.lane().cacheBudget().onDropped(eldest.key());
            }
        }
    }

    boolean contains(Bytes key) {
        return queues.containsKey(key) || packed.contains(key);
    }

    private void evictWhile(BooleanSupplier overLimit, int maxCandidates) {
        Iterator<KeyQueue> eldest = queues.values().iterator();
        for (int i = 0; i < maxCandidates && overLimit.getAsBoolean() && eldest.hasNext(); i++) {
            KeyQueue queue = eldest.next();
            if (mayEvict(queue)) {
                eldest.remove();
                onEvicted(queue);
                pack(queue);
            }
        }
    }

    /**
     * Only an idle key whose chosen row is stored locally may be evicted. A verified leader reloads keys from its local
     * replica, and could otherwise serve a row that was never chosen (F7).
     */
    private static boolean mayEvict(KeyQueue queue) {
        boolean watermark = queue.key().equals(PurgeWatermark.KEY);
        return !watermark && queue.isIdle() && queue.chosenRow().isClean();
    }

    private void onEvicted(KeyQueue queue) {
        if (queue.isMarkedDirty()) {
            possiblyDirty.remove(queue);
        }
        onProbation.remove(queue);
        addBytes(-queue.chosenRow().valueBytes());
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

    /** Makes the local replica store the chosen rows that are only in this cache. */
    public Future<Void> storeAllLocally() {
        // A key that is stored meanwhile may be evicted. Its queue would then never resume after a pause.
        return FutureSequence.forEachInBatches(
                notStoredLocally(),
                queue -> queue.chosenRow().isStoredLocally()
                        ? Future.succeededFuture()
                        : queue.enqueue(queue::ensureStoredLocally));
    }

    private List<KeyQueue> notStoredLocally() {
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
        onProbation.clear();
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
