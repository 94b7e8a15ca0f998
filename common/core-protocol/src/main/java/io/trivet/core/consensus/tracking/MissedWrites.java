package io.trivet.core.consensus.tracking;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.limit.Limit;
import io.trivet.core.topology.WorkerSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records the keys that each replica has missed, with the newest missed stamp. The record of a replica is complete only
 * after a comparison under the current ballot, and only until the replica misses too many keys.
 */
public final class MissedWrites {
    /** Applies to each replica, so its use is that of the replica that has missed the most. */
    private final Limit limit;

    private final Map<Integer, Map<Bytes, RowStamp>> missed = new TreeMap<>();
    private final Set<Integer> compared = new TreeSet<>();
    private Optional<Bytes> suspect = Optional.empty();

    MissedWrites(Limit limit) {
        this.limit = limit;
    }

    public void add(int worker, Bytes key, RowStamp stamp) {
        Map<Bytes, RowStamp> keys = missed.computeIfAbsent(worker, w -> new LinkedHashMap<>());
        if (keys.size() < limit.max() || keys.containsKey(key)) {
            keys.merge(key, stamp, RowStamp::max);
            updateUse();
        } else {
            limit.overflow();
            requireComparison(worker);
        }
    }

    /** Notes a key in which two voters differ. One sample is enough to find out whether a disk is the cause. */
    public void suspect(Bytes key) {
        suspect = Optional.of(key);
    }

    public Optional<Bytes> takeSuspect() {
        Optional<Bytes> taken = suspect;
        suspect = Optional.empty();
        return taken;
    }

    public void requireComparison(int worker) {
        compared.remove(worker);
    }

    /** A leader does not know what the replicas stored or missed under other ballots. */
    void requireAllComparisons() {
        compared.clear();
    }

    /** Call this when the comparison starts, so that writes missed during the comparison can require another one. */
    public void markCompared(int worker) {
        compared.add(worker);
    }

    public boolean isCompared(int worker) {
        return compared.contains(worker);
    }

    /** Handles a late acknowledgement. The key stays recorded if the replica has also missed a newer row. */
    public void remove(int worker, Bytes key, RowStamp stamp) {
        missed.computeIfPresent(worker, (same, keys) -> {
            keys.computeIfPresent(key, (sameKey, newest) -> newest.isAbove(stamp) ? newest : null);
            return keys.isEmpty() ? null : keys;
        });
        updateUse();
    }

    public void retainReplicas(WorkerSet replicas) {
        missed.keySet().removeIf(worker -> !replicas.contains(worker));
        updateUse();
    }

    private void updateUse() {
        limit.set(
                missed.isEmpty()
                        ? 0
                        : missed.values().stream().mapToInt(Map::size).max().orElseThrow());
    }

    public int size() {
        return missed.values().stream().mapToInt(Map::size).sum();
    }

    public boolean hasKeys(int worker) {
        return missed.containsKey(worker);
    }

    /** Removes and returns the keys that the worker has missed. */
    public Map<Bytes, RowStamp> take(int worker) {
        Map<Bytes, RowStamp> keys = missed.remove(worker);
        updateUse();
        return keys == null ? Map.of() : keys;
    }
}
