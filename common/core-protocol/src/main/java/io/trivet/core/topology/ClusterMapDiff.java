package io.trivet.core.topology;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The changes between two versions of the cluster map. Controllers publish diffs because the map of a large cluster is
 * big. A node that does not have the base version fetches the whole map instead.
 *
 * @param header that of the newer map
 * @param changedWorkers added or updated workers
 * @param forgottenWorkers workers that are missing from the newer map
 * @param changedPartitions partitions with a new config or preferred leader, in ascending order
 * @param mapVoters the map voters of the newer map, even if unchanged
 * @param changedUsers {@link StoredUsers#NONE} if the users are unchanged
 */
public record ClusterMapDiff(
        ClusterMap.Header header,
        long baseVersion,
        List<WorkerInfo> changedWorkers,
        WorkerSet forgottenWorkers,
        List<ChangedPartition> changedPartitions,
        PartitionConfig mapVoters,
        StoredUsers changedUsers) {

    public record ChangedPartition(int partition, ClusterMap.Assignment assignment) {}

    public ClusterMapDiff {
        changedWorkers = List.copyOf(changedWorkers);
        changedPartitions = List.copyOf(changedPartitions);
    }

    /**
     * @throws IllegalArgumentException unless the maps are an older and a newer version from the same cluster
     */
    public static ClusterMapDiff between(ClusterMap older, ClusterMap newer) {
        boolean same = older.clusterId().equals(newer.clusterId())
                && older.partitions().size() == newer.partitions().size();
        if (!same || older.version() >= newer.version()) {
            throw new IllegalArgumentException(
                    "cannot compute a diff from " + describe(older) + " to " + describe(newer));
        }
        return new ClusterMapDiff(
                newer.header(),
                older.version(),
                changedWorkers(older, newer),
                numbers(older).minus(numbers(newer)),
                changedPartitions(older, newer),
                newer.mapVoters(),
                newer.users().equals(older.users()) ? StoredUsers.NONE : newer.users());
    }

    /**
     * Returns the newer map, or empty if {@code map} is not the base of this diff.
     *
     * @throws IllegalArgumentException if the result would be an invalid map
     */
    public Optional<ClusterMap> applyTo(ClusterMap map) {
        if (!map.clusterId().equals(header.clusterId()) || map.version() != baseVersion) {
            return Optional.empty();
        }
        List<ClusterMap.Assignment> partitions = new ArrayList<>(map.partitions());
        for (ChangedPartition each : changedPartitions) {
            if (each.partition() >= partitions.size()) {
                throw new IllegalArgumentException("the diff names an unknown partition: " + each);
            }
            partitions.set(each.partition(), each.assignment());
        }
        StoredUsers users = changedUsers.equals(StoredUsers.NONE) ? map.users() : changedUsers;
        return Optional.of(new ClusterMap(header, workersAfter(map), partitions, mapVoters, users));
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
