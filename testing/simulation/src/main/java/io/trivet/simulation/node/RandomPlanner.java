package io.trivet.simulation.node;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapBuilder;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.simulation.run.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** Starts, completes, aborts and redirects replica changes at random. The real planner makes far fewer changes. */
final class RandomPlanner {
    private final NodeCluster cluster;
    private final SeededRandom random;
    private long nextChange;

    RandomPlanner(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    /** All partitions start on the map voters. */
    ClusterMap firstMap() {
        List<WorkerInfo> all = cluster.workers().stream()
                .map(node -> describe(node, node.index()))
                .toList();
        WorkerSet voters = WorkerSet.of(
                IntStream.range(0, cluster.profile().shape().replicas()).toArray());
        PartitionConfig config = PartitionConfig.of(0, voters);
        List<ClusterMap.Assignment> partitions = IntStream.range(
                        0, cluster.profile().shape().partitions())
                .mapToObj(p -> new ClusterMap.Assignment(config, voters.get(p % voters.size())))
                .toList();
        UUID id = new UUID(random.nextLong(), random.nextLong());
        return ClusterMap.initial(id, voters.size(), all, partitions, config);
    }

    private static WorkerInfo describe(SimNode node, int number) {
        return new WorkerInfo(number, node.identity(), node.toString(), 0, 0, WorkerInfo.State.ACTIVE, "", "");
    }

    Optional<ClusterMap> plan(ClusterMap map) {
        ClusterMapBuilder change = map.nextVersion();
        Optional<SimNode> newWorker = cluster.workers().stream()
                .filter(node -> node.number().isEmpty())
                .findFirst();
        newWorker.ifPresent(node -> change.worker(describe(node, map.nextWorkerNumber())));
        boolean changed = newWorker.isPresent();
        for (int p = 0; p < map.partitions().size(); p++) {
            Optional<PartitionConfig> next = nextConfig(map, p, map.config(p));
            if (next.isPresent()) {
                changed = true;
                WorkerSet replicas = next.get().replicas();
                change.partition(p, next.get(), replicas.get(random.below(replicas.size())));
            }
        }
        return changed ? Optional.of(change.build()) : Optional.empty();
    }

    private Optional<PartitionConfig> nextConfig(ClusterMap map, int partition, PartitionConfig config) {
        if (config.isJoint()) {
            return finish(map, partition, config);
        }
        long now = cluster.time().now();
        int mean = cluster.profile().faults().changeIntervalMillis();
        if (cluster.isCalm() || mean == 0 || now < nextChange) {
            return Optional.empty();
        }
        nextChange = now + random.below(2 * mean);
        return target(map, config).map(config::beginChange);
    }

    private Optional<PartitionConfig> finish(ClusterMap map, int partition, PartitionConfig config) {
        if (cluster.invariants().isSynced(partition, config.epoch())) {
            return Optional.of(config.completeChange());
        }
        if (cluster.isCalm() && waitsForRetiredWorker(config)) {
            return Optional.of(config.abortChange());
        }
        if (random.oneIn(cluster.isCalm() ? 60 : 14)) {
            return random.oneIn(2)
                    ? Optional.of(config.abortChange())
                    : target(map, PartitionConfig.of(config.epoch(), config.voters()))
                            .map(config::redirectChange);
        }
        return Optional.empty();
    }

    /** Such a change never completes and blocks anti-entropy meanwhile. The real planner detects this too. */
    private boolean waitsForRetiredWorker(PartitionConfig config) {
        return config.joiningReplicas().stream().anyMatch(this::isRetired);
    }

    /** Usually replaces one voter that is down by a worker that is up. Sometimes replaces two, or changes the size. */
    private Optional<WorkerSet> target(ClusterMap map, PartitionConfig config) {
        WorkerSet target = config.voters();
        int changes = random.oneIn(4) ? 2 : 1;
        for (int i = 0; i < changes; i++) {
            WorkerSet taken = target.union(config.replicas());
            int[] others = map.workers().stream()
                    .mapToInt(WorkerInfo::number)
                    .filter(number -> !taken.contains(number) && !isRetired(number))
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
            if (isUp(number) == up) {
                return number;
            }
        }
        return numbers[random.below(numbers.length)];
    }

    private boolean isUp(int number) {
        return cluster.worker(number).filter(node -> node.process().isReady()).isPresent();
    }

    /** Whether the worker has lost its database for good. */
    private boolean isRetired(int number) {
        return cluster.worker(number).isEmpty();
    }
}
