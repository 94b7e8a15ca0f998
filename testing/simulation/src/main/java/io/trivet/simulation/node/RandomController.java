package io.trivet.simulation.node;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.RandomPlanner;
import java.util.List;
import java.util.Optional;

/**
 * Hands maps from the {@link RandomPlanner} to the nodes, in the runs without real controllers. A real controller
 * completes only about one replica change in a second, because it waits for heartbeats.
 */
final class RandomController implements RandomPlanner.Workers {
    private static final int MAX_DELAY_MILLIS = 10;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final RandomPlanner planner;

    RandomController(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
        this.planner = new RandomPlanner(cluster, this, random.fork());
    }

    void start() {
        List<WorkerInfo> workers = cluster.workers().stream()
                .map(node -> RandomPlanner.activeWorker(node.index(), node.identity(), node.toString()))
                .toList();
        cluster.onMap(
                cluster.pickGateway(random), planner.firstMap(workers, PartitionConfig.of(0, WorkerSet.of(0, 1, 2))));
        cluster.nodes().forEach(this::sendMap);
    }

    /** Call this once the nodes are ready. */
    void keepChangingReplicas() {
        cluster.time().schedule(random.between(40, 120), this::keepChangingReplicas);
        ClusterMap map = cluster.map();
        for (int partition = 0; partition < map.partitions().size(); partition++) {
            if (cluster.invariants().isSynced(partition, map.config(partition).epoch())) {
                planner.onSynced(partition, map.config(partition).epoch());
            }
        }
        planner.plan(map, 0).ifPresent(next -> {
            cluster.trace().add(() -> "map " + next.version() + ": " + next.partitions());
            cluster.onMap(random.pick(cluster.workers()), next);
        });
        // Some nodes stay behind for a while.
        cluster.nodes().stream().filter(node -> !random.oneIn(5)).forEach(this::sendMap);
    }

    private void sendMap(SimNode node) {
        ClusterMap map = cluster.map();
        ClusterMapTracker known = node.process().node().membership().maps();
        if (known.version() < map.version()) {
            node.time().schedule(random.between(1, MAX_DELAY_MILLIS), () -> known.offer(map));
        }
    }

    @Override
    public boolean isUp(int number) {
        return cluster.worker(number).filter(node -> node.process().isReady()).isPresent();
    }

    @Override
    public boolean isRetired(int number) {
        return cluster.worker(number).isEmpty();
    }

    @Override
    public Optional<WorkerInfo> newWorker(ClusterMap map) {
        return cluster.workers().stream()
                .filter(node -> node.number().isEmpty())
                .map(node -> RandomPlanner.activeWorker(map.nextWorkerNumber(), node.identity(), node.toString()))
                .findFirst();
    }
}
