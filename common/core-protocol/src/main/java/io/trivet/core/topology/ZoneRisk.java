package io.trivet.core.topology;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the zones whose failure would leave partitions without a quorum. */
public final class ZoneRisk {
    private ZoneRisk() {}

    /** Counts these partitions for each such zone. With one zone or one replica, no placement could help. */
    public static SortedMap<String, Long> partitionsByZone(ClusterMap map) {
        Map<String, WorkerSet> zones = new TreeMap<>();
        map.workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED)
                .forEach(worker -> zones.merge(worker.zone(), WorkerSet.of(worker.number()), WorkerSet::union));
        SortedMap<String, Long> partitions = new TreeMap<>();
        if (zones.size() > 1 && map.replicationFactor() > 1) {
            zones.forEach((zone, workers) -> partitions.put(
                    zone,
                    new PartitionHealth(map, workers, WorkerSet.empty())
                            .unavailable()
                            .count()));
        }
        partitions.values().removeIf(count -> count == 0);
        return partitions;
    }
}
