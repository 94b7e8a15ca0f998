package io.trivet.simulation.node;

import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.simulation.run.SeededRandom;

/**
 * Hands maps from the {@link RandomPlanner} to the nodes, in the runs without real controllers. A real controller
 * completes only about one replica change in a second, because it waits for heartbeats.
 */
public final class RandomController {
    private static final int MAX_DELAY_MILLIS = 10;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final RandomPlanner planner;

    public RandomController(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
        this.planner = new RandomPlanner(cluster, random.fork());
    }

    public void start() {
        cluster.onMap(cluster.pickGateway(random), planner.firstMap());
        cluster.nodes().forEach(this::sendMap);
    }

    /** Call this once the nodes are ready. */
    public void keepChangingReplicas() {
        cluster.time().schedule(random.between(40, 120), this::keepChangingReplicas);
        planner.plan(cluster.map()).ifPresent(next -> {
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
}
