package io.trivet.core.topology;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * What changed from one version of a map to a later one: what is published instead of the whole, because a change is
 * small and a map of a large cluster is not. It fits on that one version only; whoever has another asks for the map.
 *
 * @param base the version that it begins with
 * @param head what the later map says beside workers and partitions
 * @param workers that are new, or of which something else is known now
 * @param forgotten workers that the later map does not have
 * @param moved partitions with a new config or primary, ascending
 * @param electors the later map's, changed or not
 */
public record ClusterMapDiff(
        UUID clusterId,
        long baseVersion,
        Header header,
        List<WorkerInfo> changedWorkers,
        WorkerSet forgottenWorkers,
        List<ChangedPartition> changedPartitions,
        PartitionConfig mapVoters) {

    /** The numbers of the later map, as they are in {@link ClusterMap}. */
    public record Header(long version, int replicationFactor, int nextWorkerNumber, long recoveredInVersion) {}

    /** What a partition has become. */
    public record ChangedPartition(int partition, ClusterMap.Assignment assignment) {}

    public ClusterMapDiff {
        changedWorkers = List.copyOf(changedWorkers);
        changedPartitions = List.copyOf(changedPartitions);
    }

    /** @throws IllegalArgumentException if these are not an earlier and a later version of one cluster's map */
    public static ClusterMapDiff between(ClusterMap older, ClusterMap newer) {
        boolean same = older.clusterId().equals(newer.clusterId())
                && older.partitions().size() == newer.partitions().size();
        if (!same || older.version() >= newer.version()) {
            throw new IllegalArgumentException(
                    "no difference leads from " + describe(older) + " to " + describe(newer));
        }
        return new ClusterMapDiff(
                newer.clusterId(),
                older.version(),
                new Header(
                        newer.version(),
                        newer.replicationFactor(),
                        newer.nextWorkerNumber(),
                        newer.recoveredInVersion()),
                changedWorkers(older, newer),
                numbers(older).minus(numbers(newer)),
                changedPartitions(older, newer),
                newer.mapVoters());
    }

    /**
     * The later map; empty if the base is not the version that this begins with.
     *
     * @throws IllegalArgumentException if it cannot be a difference of such maps at all
     */
    public Optional<ClusterMap> applyTo(ClusterMap map) {
        if (!map.clusterId().equals(clusterId) || map.version() != baseVersion) {
            return Optional.empty();
        }
        List<ClusterMap.Assignment> partitions = new ArrayList<>(map.partitions());
        for (ChangedPartition each : changedPartitions) {
            if (each.partition() >= partitions.size()) {
                throw new IllegalArgumentException("a partition that is not there: " + each);
            }
            partitions.set(each.partition(), each.assignment());
        }
        return Optional.of(new ClusterMap(
                clusterId,
                header.version(),
                header.replicationFactor(),
                header.nextWorkerNumber(),
                header.recoveredInVersion(),
                workersAfter(map),
                partitions,
                mapVoters));
    }

    private List<WorkerInfo> workersAfter(ClusterMap map) {
        TreeMap<Integer, WorkerInfo> after = new TreeMap<>();
        map.workers().forEach(worker -> after.put(worker.number(), worker));
        forgottenWorkers.stream().forEach(after::remove);
        changedWorkers.forEach(worker -> after.put(worker.number(), worker));
        return List.copyOf(after.values());
    }

    private static List<WorkerInfo> changedWorkers(ClusterMap older, ClusterMap newer) {
        Set<WorkerInfo> known = new HashSet<>(older.workers());
        return newer.workers().stream()
                .filter(worker -> !known.contains(worker))
                .toList();
    }

    private static List<ChangedPartition> changedPartitions(ClusterMap older, ClusterMap newer) {
        return IntStream.range(0, newer.partitions().size())
                .filter(partition -> !older.assignment(partition).equals(newer.assignment(partition)))
                .mapToObj(partition -> new ChangedPartition(partition, newer.assignment(partition)))
                .toList();
    }

    private static WorkerSet numbers(ClusterMap map) {
        return WorkerSet.of(map.workers().stream().mapToInt(WorkerInfo::number).toArray());
    }

    private static String describe(ClusterMap map) {
        return "version " + map.version() + " of " + map.clusterId();
    }
}
