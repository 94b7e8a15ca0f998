package io.trivet.http.endpoint;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Stats;
import io.trivet.membership.NodeHealth;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which partitions are in need of what, by the workers that are there: what a progress counts, one by one. */
record PartitionHealth(ClusterMap map, WorkerSet live) {
    /** What may be said of a partition. */
    enum State {
        MOVING,
        UNDER_REPLICATED,
        UNAVAILABLE;

        static Optional<State> of(String text) {
            return Stream.of(values())
                    .filter(state -> state.name().toLowerCase(Locale.ROOT).equals(text))
                    .findFirst();
        }
    }

    static PartitionHealth of(ClusterInfo cluster, ClusterMap map) {
        int[] live = cluster.nodes().stream()
                .filter(PartitionHealth::isLive)
                .flatMapToInt(node -> node.node().number().stream())
                .toArray();
        return new PartitionHealth(map, WorkerSet.of(live));
    }

    /** One that was not heard yet, or not for a moment, is not given up for that. */
    private static boolean isLive(NodeStatus node) {
        String store = node.stats().database();
        return node.health() != NodeHealth.DOWN && (store.equals(Stats.OK) || store.equals(Stats.UNKNOWN.database()));
    }

    boolean is(State state, int partition) {
        PartitionConfig config = map.config(partition);
        return switch (state) {
            case MOVING -> config.isJoint();
            case UNDER_REPLICATED -> config.voters().minus(missing(partition)).size() < map.replicationFactor();
            case UNAVAILABLE -> !Quorum.of(config).isReachedBy(live);
        };
    }

    List<Integer> all(State state) {
        return IntStream.range(0, map.partitions().size())
                .filter(partition -> is(state, partition))
                .boxed()
                .toList();
    }

    /** Members that are not there. */
    WorkerSet missing(int partition) {
        return map.config(partition).replicas().minus(live);
    }
}
