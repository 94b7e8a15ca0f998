package io.trivet.http.endpoint;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.http.service.ClusterLookup;
import io.trivet.membership.NodeHealth;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** What several views have in common. */
final class ClusterSummary {
    private final ClusterInfo cluster;

    ClusterSummary(ClusterInfo cluster) {
        this.cluster = cluster;
    }

    ClusterMap map() {
        return ClusterLookup.requireMap(cluster);
    }

    List<NodeStatus> workers() {
        return cluster.nodes().stream()
                .filter(node -> node.role() == Role.WORKER)
                .toList();
    }

    /** How many workers are up, suspect and down. */
    JsonObject counts() {
        JsonObject counts = new JsonObject();
        for (NodeHealth health : NodeHealth.values()) {
            long number =
                    workers().stream().filter(node -> node.health() == health).count();
            counts.put(health.name().toLowerCase(Locale.ROOT), number);
        }
        return counts;
    }

    /** How many partitions are on their way to other workers. */
    static long moving(ClusterMap map) {
        return map.partitions().stream()
                .filter(assignment -> assignment.config().isJoint())
                .count();
    }

    /** How many partitions a worker is a member of. */
    static long replicas(ClusterMap map, int worker) {
        return map.partitions().stream()
                .filter(assignment -> assignment.config().isReplica(worker))
                .count();
    }

    /** The partitions that a worker is a member of. */
    static List<Integer> partitions(ClusterMap map, int worker) {
        List<ClusterMap.Assignment> all = map.partitions();
        return IntStream.range(0, all.size())
                .filter(partition -> all.get(partition).config().isReplica(worker))
                .boxed()
                .toList();
    }

    JsonObject node(NodeStatus node) {
        JsonObject json = new JsonObject()
                .put("name", node.node().name())
                .put("role", node.role().name().toLowerCase(Locale.ROOT))
                .put("status", node.health().name());
        if (node.heartbeatAgeMillis() != NodeStatus.NEVER_HEARD) {
            json.put("heartbeat_age_ms", node.heartbeatAgeMillis());
        }
        json.put("url", node.node().url())
                .put("zone", node.node().zone())
                .put("version", node.node().version())
                .put("map_version", node.stats().mapVersion());
        node.node().number().ifPresent(number -> worker(json, number, node.stats()));
        return json;
    }

    private void worker(JsonObject json, int number, NodeStatus.Stats vitals) {
        json.put("number", number)
                .put("keys", vitals.keys())
                .put("bytes", vitals.bytes())
                .put("database", vitals.database())
                .put("commit_micros", vitals.commitMicros())
                .put("leader_count", vitals.leaderCount())
                .put("verified_count", vitals.verifiedCount())
                .put("keys_to_repair", vitals.keysToRepair());
        Optional<WorkerInfo> mapped = cluster.map().flatMap(map -> map.worker(number));
        mapped.ifPresent(worker -> json.put("membership", worker.state().name().toLowerCase(Locale.ROOT)));
        cluster.map()
                .ifPresent(map -> json.put("replicas", replicas(map, number))
                        .put("map_voter", map.mapVoters().isReplica(number)));
    }
}
