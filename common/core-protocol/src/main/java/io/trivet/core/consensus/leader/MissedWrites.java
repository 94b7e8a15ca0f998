package io.trivet.core.consensus.leader;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records the keys that each replica has missed, with the newest missed stamp. A replica that misses too many keys is
 * marked for {@link AntiEntropy}.
 */
final class MissedWrites {
    private final int maxKeysPerReplica;
    private final Map<Integer, Map<Bytes, RowStamp>> missed = new TreeMap<>();
    private final Set<Integer> needComparison = new TreeSet<>();

    MissedWrites(int maxKeysPerReplica) {
        this.maxKeysPerReplica = maxKeysPerReplica;
    }

    void add(int worker, Bytes key, RowStamp stamp) {
        Map<Bytes, RowStamp> keys = missed.computeIfAbsent(worker, w -> new LinkedHashMap<>());
        if (keys.size() < maxKeysPerReplica || keys.containsKey(key)) {
            keys.merge(key, stamp, RowStamp::max);
        } else {
            requireComparison(worker);
        }
    }

    void requireComparison(int worker) {
        needComparison.add(worker);
    }

    /** Handles a late acknowledgement. The key stays recorded if the replica has also missed a newer row. */
    void remove(int worker, Bytes key, RowStamp stamp) {
        missed.computeIfPresent(worker, (same, keys) -> {
            keys.computeIfPresent(key, (sameKey, newest) -> newest.isAbove(stamp) ? newest : null);
            return keys.isEmpty() ? null : keys;
        });
    }

    void retainReplicas(WorkerSet replicas) {
        missed.keySet().removeIf(worker -> !replicas.contains(worker));
        needComparison.removeIf(worker -> !replicas.contains(worker));
    }

    boolean isEmpty() {
        return missed.isEmpty() && needComparison.isEmpty();
    }

    int size() {
        return missed.values().stream().mapToInt(Map::size).sum();
    }

    List<Integer> workers() {
        Set<Integer> workers = new TreeSet<>(missed.keySet());
        workers.addAll(needComparison);
        return List.copyOf(workers);
    }

    /** Removes and returns the keys that the worker has missed. */
    Map<Bytes, RowStamp> take(int worker) {
        Map<Bytes, RowStamp> keys = missed.remove(worker);
        return keys == null ? Map.of() : keys;
    }

    /** Clears the worker's mark and returns whether it was set. */
    boolean takeNeedsComparison(int worker) {
        return needComparison.remove(worker);
    }
}
