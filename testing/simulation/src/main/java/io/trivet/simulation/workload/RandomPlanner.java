package io.trivet.simulation.workload;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapBuilder;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.simulation.run.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/** Starts, completes, aborts and redirects replica changes at random. The real planner makes far fewer changes. */
public final class RandomPlanner {
    private final TestedCluster cluster;
    private final Workers workers;
    private final SeededRandom random;
    private final Map<Integer, Integer> syncedEpochs = new TreeMap<>();
    private long nextChange;

    /** The planner's knowledge of the workers, by their numbers. */
    public interface Workers {
        boolean isUp(int number);

        /** Whether the worker has lost its database for good. */
        boolean isRetired(int number);

        /** Returns a worker that waits for the map's next number. */
        Optional<WorkerInfo> newWorker(ClusterMap map);
    }

    public RandomPlanner(TestedCluster cluster, Workers workers, SeededRandom random) {
        this.cluster = cluster;
        this.workers = workers;
        this.random = random;
    }

    public static WorkerInfo activeWorker(int number, UUID identity, String name) {
        return new WorkerInfo(number, identity, name, 0, 0, WorkerInfo.State.ACTIVE, "", "");
    }

    public void onSynced(int partition, int epoch) {
        syncedEpochs.merge(partition, epoch, Math::max);
    }

    /** All partitions start on the map voters. */
    public ClusterMap firstMap(List<WorkerInfo> all, PartitionConfig mapVoters) {
        WorkerSet voters = mapVoters.voters();
        List<ClusterMap.Assignment> partitions = IntStream.range(
                        0, cluster.profile().shape().partitions())
                .mapToObj(p -> new ClusterMap.Assignment(PartitionConfig.of(0, voters), voters.get(p % voters.size())))
                .toList();
        UUID id = new UUID(random.nextLong(), random.nextLong());
        return ClusterMap.initial(id, voters.size(), all, partitions, mapVoters);
    }

    /** @param firstPartition {@link ClusterMap#MAP_PARTITION} if the map voters may change too, and otherwise 0 */
    public Optional<ClusterMap> plan(ClusterMap map, int firstPartition) {
        ClusterMapBuilder change = map.nextVersion();
        boolean changed = workers.newWorker(map).map(change::worker).isPresent();
        for (int p = firstPartition; p < map.partitions().size(); p++) {
            Optional<PartitionConfig> next = nextConfig(map, p, map.config(p));
            if (next.isPresent()) {
                changed = true;
                apply(change, p, next.get());
            }
        }
        return changed ? Optional.of(change.build()) : Optional.empty();
    }

    private void apply(ClusterMapBuilder change, int partition, PartitionConfig config) {
        if (partition == ClusterMap.MAP_PARTITION) {
            change.mapVoters(config);
        } else {
            change.partition(
                    partition,
                    config,
                    config.replicas().get(random.below(config.replicas().size())));
        }
    }

    private Optional<PartitionConfig> nextConfig(ClusterMap map, int partition, PartitionConfig config) {
        if (config.isJoint()) {
            return finish(map, partition, config);
        }
        long now = cluster.time().now();
        int mean = cluster.profile().faults().changeIntervalMillis();
        if (cluster.isHealed() || mean == 0 || now < nextChange) {
            return Optional.empty();
        }
        nextChange = now + random.below(2 * mean);
        return target(map, config).map(config::beginChange);
    }

    private Optional<PartitionConfig> finish(ClusterMap map, int partition, PartitionConfig config) {
        if (syncedEpochs.getOrDefault(partition, -1) == config.epoch()) {
            return Optional.of(config.completeChange());
        }
        if (cluster.isHealed() && waitsForRetiredWorker(config)) {
            return Optional.of(config.abortChange());
        }
        if (random.oneIn(cluster.isHealed() ? 60 : 14)) {
            return random.oneIn(2)
                    ? Optional.of(config.abortChange())
                    : target(map, PartitionConfig.of(config.epoch(), config.voters()))
                            .map(config::redirectChange);
        }
        return Optional.empty();
    }

    /** Such a change never completes and blocks anti-entropy meanwhile. The real planner detects this too. */
    private boolean waitsForRetiredWorker(PartitionConfig config) {
        return config.joiningReplicas().stream().anyMatch(workers::isRetired);
    }

    /** Usually replaces one voter that is down by a worker that is up. Sometimes replaces two, or changes the size. */
    private Optional<WorkerSet> target(ClusterMap map, PartitionConfig config) {
        WorkerSet target = config.voters();
        int changes = random.oneIn(4) ? 2 : 1;
        for (int i = 0; i < changes; i++) {
            WorkerSet taken = target.union(config.replicas());
            int[] others = map.workers().stream()
                    .mapToInt(WorkerInfo::number)
                    .filter(number -> !taken.contains(number) && !workers.isRetired(number))
                    .toArray();
            boolean out = target.size() > 3 || !random.oneIn(8);
            boolean in = others.length > 0 && (target.size() < 3 || !random.oneIn(8));
            if (out && target.size() > 1) {
                target = target.without(prefer(target.toArray(), false));
            }
            if (in) {
                target = target.with(prefer(others, true));
            }
        }
        return target.equals(config.voters()) || target.size() < 3 ? Optional.empty() : Optional.of(target);
    }

    /** Sometimes ignores the preference, so that workers that are down get added and healthy leaders get removed. */
    private int prefer(int[] numbers, boolean up) {
        int maxTries = random.oneIn(3) ? 0 : 4;
        for (int tries = 0; tries < maxTries; tries++) {
            int number = numbers[random.below(numbers.length)];
            if (workers.isUp(number) == up) {
                return number;
            }
        }
        return numbers[random.below(numbers.length)];
    }
}
