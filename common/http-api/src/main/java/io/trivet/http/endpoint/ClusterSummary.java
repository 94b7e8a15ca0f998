package io.trivet.http.endpoint;

import io.trivet.api.ClusterStatus.NodeState;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Role;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/** Counts workers and partitions for the status endpoints of all three APIs. */
final class ClusterSummary {
    private ClusterSummary() {}

    static List<NodeStatus> workers(ClusterInfo cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.role() == Role.WORKER)
                .toList();
    }

    /** Counts the workers that are up, suspect and down, and how many of those that are up serve. */
    static JsonObject workersByHealth(ClusterInfo cluster) {
        JsonObject counts = new JsonObject();
        for (NodeHealth health : NodeHealth.values()) {
            long number = workers(cluster).stream()
                    .filter(node -> node.health() == health)
                    .count();
            counts.put(health.name().toLowerCase(Locale.ROOT), number);
        }
        long serving = workers(cluster).stream()
                .filter(node -> node.state() == NodeState.SERVING)
                .count();
        return counts.put("serving", serving);
    }

    static long movingCount(ClusterMap map) {
        return map.partitions().stream()
                .filter(assignment -> assignment.config().isJoint())
                .count();
    }
}
