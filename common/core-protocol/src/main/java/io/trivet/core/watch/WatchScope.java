package io.trivet.core.watch;

import io.trivet.core.topology.ClusterMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The partitions that a watcher depends on: one if its prefix lies within a group, and otherwise all.
 *
 * @param to exclusive
 */
record WatchScope(int from, int to) {
    static WatchScope of(WatchFilter filter, ClusterMap map) {
        OptionalInt only = map.partitionOfPrefix(filter.prefix().array());
        return only.isPresent()
                ? new WatchScope(only.getAsInt(), only.getAsInt() + 1)
                : new WatchScope(0, map.partitions().size());
    }

    boolean contains(int partition) {
        return from <= partition && partition < to;
    }

    /** Whether each partition of this scope has a position. */
    boolean isCompleteIn(Map<Integer, WatchPosition> positions) {
        return to - from == 1 ? positions.containsKey(from) : positions.size() == to - from;
    }

    Map<Integer, WatchPosition> select(Map<Integer, WatchPosition> positions) {
        return new TreeMap<>(positions).subMap(from, to);
    }
}
