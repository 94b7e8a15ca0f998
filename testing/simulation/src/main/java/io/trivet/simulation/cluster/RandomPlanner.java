package io.trivet.simulation.cluster;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapBuilder;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.simulation.cluster.SimControllerProcess.LastHeartbeat;
import io.trivet.simulation.run.SeededRandom;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Starts, completes, aborts and redirects replica changes at random, including changes of the map voters. */
final class RandomPlanner {
    private static final long DOWN_AFTER_MILLIS = 400;

    private final SimCluster cluster;
    private final SimControllerProcess process;
    private final SeededRandom random;
    private final Map<Integer, Integer> syncedEpochs = new TreeMap<>();
    private long nextChange;

    RandomPlanner(SimCluster cluster, SimControllerProcess process) {
        this.cluster = cluster;
        this.process = process;
        this.random = cluster.random().fork();
    }

    void onSynced(int partition, int epoch) {
        syncedEpochs.merge(partition, epoch, Math::max);
    }

    static WorkerInfo worker(SimWorker node) {
        return new WorkerInfo(
                node.number(), node.identity(), "w" + node.number(), 0, 0, WorkerInfo.State.ACTIVE, "", "");
    }

    Optional<ClusterMap> plan(ClusterMap map) {
        ClusterMapBuilder change = map.nextVersion();
        boolean changed = addNewWorkers(map, change);
        for (int p = ClusterMap.MAP_PARTITION; p < map.partitions().size(); p++) {
            Optional<PartitionConfig> next = nextConfig(map, p, map.config(p));
            if (next.isPresent()) {
                changed = true;
                apply(change, p, next.get());
                cluster.counters().configs++;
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

    private boolean addNewWorkers(ClusterMap map, ClusterMapBuilder change) {
        boolean changed = false;
        int next = map.nextWorkerNumber();
        for (SimWorker node : cluster.workers()) {
            if (node.number() == next && process.heartbeats().containsKey(node.identity())) {
                change.worker(worker(node));
                next++;
                changed = true;
            }
        }
        return changed;
    }

    private Optional<PartitionConfig> nextConfig(ClusterMap map, int partition, PartitionConfig config) {
        if (config.isJoint()) {
            return finish(map, partition, config);
        }
        long now = process.time().nowMillis();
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
        return config.joiningReplicas().stream()
                .anyMatch(joining -> cluster.worker(joining).isRetired());
    }

    /** Usually replaces one voter that is down by a worker that is up. Sometimes replaces two, or changes the size. */
    private Optional<WorkerSet> target(ClusterMap map, PartitionConfig config) {
        WorkerSet target = config.voters();
        int changes = random.oneIn(4) ? 2 : 1;
        for (int i = 0; i < changes; i++) {
            WorkerSet taken = target.union(config.replicas());
            int[] others = map.workers().stream()
                    .mapToInt(WorkerInfo::number)
                    .filter(number ->
                            !taken.contains(number) && !cluster.worker(number).isRetired())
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

    boolean isUp(int number) {
        LastHeartbeat heartbeat =
                process.heartbeats().get(cluster.workers().get(number).identity());
        return heartbeat != null && process.time().nowMillis() - heartbeat.at() < DOWN_AFTER_MILLIS;
    }
}
