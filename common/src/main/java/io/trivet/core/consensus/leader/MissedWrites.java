package io.trivet.core.consensus.leader;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.WorkerSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which members missed which keys, and of each key the newest row that was missed. Bounded: what is too much to note is
 * found by comparing digests.
 */
final class MissedWrites {
    private final int maxKeysPerReplica;
    private final Map<Integer, Map<Bytes, Stamp>> missed = new TreeMap<>();
    private final Set<Integer> needComparison = new TreeSet<>();

    MissedWrites(int maxKeysPerReplica) {
        this.maxKeysPerReplica = maxKeysPerReplica;
    }

    void add(int worker, Bytes key, Stamp stamp) {
        Map<Bytes, Stamp> keys = missed.computeIfAbsent(worker, w -> new LinkedHashMap<>());
        if (keys.size() < maxKeysPerReplica || keys.containsKey(key)) {
            keys.merge(key, stamp, Stamp::max);
        } else {
            requireComparison(worker);
        }
    }

    /** It missed what is not noted. */
    void requireComparison(int worker) {
        needComparison.add(worker);
    }

    /** With this row it was only late. What it has missed since stays noted. */
    void remove(int worker, Bytes key, Stamp stamp) {
        missed.computeIfPresent(worker, (same, keys) -> {
            keys.computeIfPresent(key, (sameKey, newest) -> newest.isAbove(stamp) ? newest : null);
            return keys.isEmpty() ? null : keys;
        });
    }

    /** The others are members no more: nobody is to bring them what they missed. */
    void retainReplicas(WorkerSet replicas) {
        missed.keySet().removeIf(worker -> !replicas.contains(worker));
        needComparison.removeIf(worker -> !replicas.contains(worker));
    }

    boolean isEmpty() {
        return missed.isEmpty() && needComparison.isEmpty();
    }

    /** How many keys are noted, of each member that missed them. */
    int size() {
        return missed.values().stream().mapToInt(Map::size).sum();
    }

    List<Integer> workers() {
        Set<Integer> workers = new TreeSet<>(missed.keySet());
        workers.addAll(needComparison);
        return List.copyOf(workers);
    }

    /** What this worker missed; it is not noted any more. */
    Map<Bytes, Stamp> take(int worker) {
        Map<Bytes, Stamp> keys = missed.remove(worker);
        return keys == null ? Map.of() : keys;
    }

    /** Whether it missed more than is noted; whoever asks sees to that. */
    boolean takeNeedsComparison(int worker) {
        return needComparison.remove(worker);
    }
}
