package io.trivet.http.endpoint;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Stats;
import io.trivet.http.service.ClusterLookup;
import io.trivet.membership.NodeHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Determines which partitions are moving, under-replicated or unavailable, given the live workers. */
record PartitionHealth(ClusterMap map, WorkerSet live) {
    private static final int MAX_LISTED = 20;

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

    /** A worker still counts as live if it is only suspect or has not reported yet. */
    private static boolean isLive(NodeStatus node) {
        String database = node.stats().database();
        return node.health() != NodeHealth.DOWN
                && (database.equals(Stats.OK) || database.equals(Stats.UNKNOWN.database()));
    }

    boolean is(State state, int partition) {
        PartitionConfig config = map.config(partition);
        return switch (state) {
            case MOVING -> config.isJoint();
            case UNDER_REPLICATED -> config.voters().minus(missing(partition)).size() < map.replicationFactor();
            case UNAVAILABLE -> !Quorum.of(config).isReachedBy(live);
        };
    }

    /** Explains which partitions have no quorum and what to do. Returns empty if all have a quorum. */
    Optional<String> describeOutage(ClusterLookup names) {
        List<Integer> partitions = IntStream.range(0, map.partitions().size())
                .filter(partition -> is(State.UNAVAILABLE, partition))
                .boxed()
                .toList();
        WorkerSet needed = partitions.stream().map(this::missing).reduce(WorkerSet.empty(), WorkerSet::union);
        List<String> affected = new ArrayList<>();
        if (!partitions.isEmpty()) {
            affected.add((partitions.size() == 1 ? "partition " : "partitions ") + abbreviate(partitions));
        }
        if (is(State.UNAVAILABLE, ClusterMap.MAP_PARTITION)) {
            affected.add("the cluster map");
            needed = needed.union(missing(ClusterMap.MAP_PARTITION));
        }
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("No quorum for " + String.join(" and ", affected) + ": " + abbreviate(names.namesOf(needed))
                + " cannot be reached, or cannot reach their databases."
                + " Bring these workers back with their own databases."
                + " If some are lost for good, start the others first."
                + " Then POST /v1/recover continues with the surviving data.");
    }

    private static String abbreviate(List<?> items) {
        String listed = items.stream().limit(MAX_LISTED).map(String::valueOf).collect(Collectors.joining(", "));
        return items.size() > MAX_LISTED ? listed + " and " + (items.size() - MAX_LISTED) + " more" : listed;
    }

    private WorkerSet missing(int partition) {
        return map.config(partition).replicas().minus(live);
    }
}
