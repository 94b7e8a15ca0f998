package io.trivet.core.watch;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * How far all partitions have been told.
 *
 * @param cluster tells clusters apart, and what a cluster was before an operator gave up some of its data
 * @param partitions how many there are
 * @param each of all partitions, or of none
 */
public record WatchCursor(int clusterTag, int partitions, Map<Integer, WatchPosition> positions) {
    public WatchCursor {
        positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    }

    boolean isComplete() {
        return positions.size() == partitions;
    }
}
