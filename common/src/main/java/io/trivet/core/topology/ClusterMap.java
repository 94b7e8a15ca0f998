package io.trivet.core.topology;

import io.trivet.core.data.KeyHash;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Who is in the cluster, and who has which partition.
 *
 * <p>A map is one version of a register; it is used only after that version was chosen. Maps are never edited: each
 * change makes the next version, by {@link #nextVersion()} or one of its shortcuts.
 *
 * @param replicas how many workers a partition should have
 * @param nextNumber the number of the next worker; counts up only, so that a ballot's worker is never two workers
 * @param recoveredIn the version in which an operator last gave up what no survivor had, {@link #NEVER_RECOVERED} if none ever
 *     did. It is never taken back, so that whoever misses a write years later sees why it may be missing
 * @param workers by ascending number
 * @param partitions by partition; their number is fixed when the cluster is made
 * @param electors the config of the partition that holds this map
 */
public record ClusterMap(
        UUID clusterId,
        long version,
        int replicationFactor,
        int nextWorkerNumber,
        long recoveredInVersion,
        List<WorkerInfo> workers,
        List<Assignment> partitions,
        PartitionConfig mapVoters) {

    /** For {@link #recoveredInVersion()}: all that was ever acknowledged is there. */
    public static final long NEVER_RECOVERED = 0;

    /** The partition that holds the map itself. */
    public static final int MAP_PARTITION = -1;

    public static final int MAX_PARTITIONS = 1 << 20;

    public ClusterMap {
        workers = List.copyOf(workers);
        partitions = List.copyOf(partitions);
        require(version > 0, "versions begin at 1");
        require(replicationFactor > 0, "at least one replica is needed");
        require(nextWorkerNumber >= 0 && nextWorkerNumber <= WorkerSet.CONTROLLER_BIT, "no such next number");
        require(
                recoveredInVersion >= NEVER_RECOVERED && recoveredInVersion <= version,
                "recovered in a version that is still to come");
        require(!partitions.isEmpty() && partitions.size() <= MAX_PARTITIONS, "bad number of partitions");
        requireUniqueWorkers(workers, nextWorkerNumber);
        requireKnownWorkers(workers, partitions, mapVoters);
    }

    /** The first version of a new cluster's map. */
    public static ClusterMap initial(
            UUID clusterId,
            int replicationFactor,
            List<WorkerInfo> workers,
            List<Assignment> partitions,
            PartitionConfig mapVoters) {
        int nextWorkerNumber =
                workers.stream().mapToInt(WorkerInfo::number).max().orElse(-1) + 1;
        return new ClusterMap(
                clusterId, 1, replicationFactor, nextWorkerNumber, NEVER_RECOVERED, workers, partitions, mapVoters);
    }

    /** Whether an operator ever gave up data of this cluster. */
    public boolean wasRecovered() {
        return recoveredInVersion != NEVER_RECOVERED;
    }

    public Assignment assignment(int partition) {
        return partitions.get(partition);
    }

    /** The config of a partition, that of the map itself included. */
    public PartitionConfig config(int partition) {
        return partition == MAP_PARTITION
                ? mapVoters
                : partitions.get(partition).config();
    }

    public int partitionOf(byte[] key) {
        return KeyHash.partition(key, partitions.size());
    }

    public Optional<WorkerInfo> worker(int number) {
        // Looked up for every answer to a client: no stream.
        for (WorkerInfo worker : workers) {
            if (worker.number() == number) {
                return Optional.of(worker);
            }
        }
        return Optional.empty();
    }

    public Optional<WorkerInfo> worker(UUID identity) {
        return workers.stream()
                .filter(worker -> worker.identity().equals(identity))
                .findFirst();
    }

    /** Where each partition is, or is on its way to: what a placement starts from. */
    public List<PartitionPlacement> placements() {
        return partitions.stream().map(PartitionPlacement::of).toList();
    }

    /** Begins the next version; several changes may go into it. */
    public ClusterMapBuilder nextVersion() {
        return new ClusterMapBuilder(this);
    }

    public ClusterMap withPartition(int partition, PartitionConfig config, int preferredLeader) {
        return nextVersion().partition(partition, config, preferredLeader).build();
    }

    public ClusterMap withMapVoters(PartitionConfig config) {
        return nextVersion().mapVoters(config).build();
    }

    /** Of how many partitions of keys this worker is a member. */
    public int replicaCount(int worker) {
        return (int) partitions.stream()
                .filter(assignment -> assignment.config().isReplica(worker))
                .count();
    }

    /** Of none, and of the map's own partition neither. */
    public boolean holdsNothing(int worker) {
        return replicaCount(worker) == 0 && !mapVoters.isReplica(worker);
    }

    /** Who is a member of anything, the map's own partition included. */
    public WorkerSet workersWithReplicas() {
        return WorkerSet.of(
                Stream.concat(Stream.of(mapVoters), partitions.stream().map(Assignment::config))
                        .flatMapToInt(config -> config.replicas().stream())
                        .distinct()
                        .toArray());
    }

    /** Workers that are gone for good; some may still be voters, while nobody has come in their place. */
    public WorkerSet removedWorkers() {
        return WorkerSet.of(workers.stream()
                .filter(worker -> worker.state() == WorkerInfo.State.REMOVED)
                .mapToInt(WorkerInfo::number)
                .toArray());
    }

    public ClusterMap withWorker(WorkerInfo worker) {
        return nextVersion().worker(worker).build();
    }

    private static void requireUniqueWorkers(List<WorkerInfo> workers, int nextWorkerNumber) {
        Set<UUID> identities = new HashSet<>();
        int minNumber = 0;
        for (WorkerInfo worker : workers) {
            require(worker.number() >= minNumber, "workers out of order, or two with one number");
            require(identities.add(worker.identity()), "two workers with one identity");
            minNumber = worker.number() + 1;
        }
        require(minNumber <= nextWorkerNumber, "the next number was used already");
    }

    private static void requireKnownWorkers(
            List<WorkerInfo> workers, List<Assignment> partitions, PartitionConfig mapVoters) {
        WorkerSet known =
                WorkerSet.of(workers.stream().mapToInt(WorkerInfo::number).toArray());
        require(known.containsAll(mapVoters.replicas()), "an elector that is no worker of the map");
        for (Assignment assignment : partitions) {
            require(known.containsAll(assignment.config().replicas()), "a member that is no worker of the map");
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /**
     * Who has a partition: its config, and the member that should lead it. The primary is a hint, never a right.
     */
    public record Assignment(PartitionConfig config, int preferredLeader) {

        public Assignment {
            if (!config.isReplica(preferredLeader)) {
                throw new IllegalArgumentException("primary " + preferredLeader + " is no member of " + config);
            }
        }
    }
}
