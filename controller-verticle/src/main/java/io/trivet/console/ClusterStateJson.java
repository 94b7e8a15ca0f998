package io.trivet.console;

import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Node;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.http.endpoint.ClusterEndpoints;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders the cluster's state for the page, with one method for each topic of the event stream. */
record ClusterStateJson(ClusterInfo cluster) {
    private static final int LATENCY_STEP_MICROS = 100;
    private static final int NO_LEADER = -1;

    /** These fields change often, and each change would send all nodes to the page again. */
    private static final List<String> UNSHOWN_FIELDS =
            List.of("heartbeat_age_ms", "bytes", "verified_count", "map_version");

    /** @param nodes the result of {@link #nodes}, which has all facts that the verdict needs */
    JsonObject cluster(JsonArray nodes) {
        RebalanceProgress progress = cluster.progress();

        JsonObject json = new JsonObject()
                .put("self", cluster.self().node().name())
                .put("moving", progress.moving())
                .put("waiting", progress.waiting())
                .put("under_replicated", progress.underReplicated())
                .put("unavailable", progress.unavailable());
        cluster.activeController().ifPresent(name -> json.put("active_controller", name));
        cluster.map()
                .ifPresent(map -> json.put("id", map.clusterId().toString())
                        .put("verdict", ClusterEndpoints.verdict(map, progress, nodes))
                        .put("map_version", map.version())
                        .put("replicas", map.replicationFactor()));
        return json;
    }

    JsonArray nodes() {
        return new JsonArray(cluster.nodes().stream()
                .sorted(Comparator.comparing((NodeStatus node) -> node.role())
                        .thenComparing(node -> node.node().name().length())
                        .thenComparing(node -> node.node().name()))
                .map(node -> node(node).getMap())
                .collect(Collectors.toList()));
    }

    /** Extends the JSON of {@code GET /v1/cluster}, which lacks the database of a starting worker. */
    private JsonObject node(NodeStatus node) {
        JsonObject json = ClusterEndpoints.toJson(node, cluster.map())
                .put("health", node.health().name().toLowerCase(Locale.ROOT));
        UNSHOWN_FIELDS.forEach(json::remove);
        if (node.role() == Role.WORKER) {
            json.put("state", node.state().name().toLowerCase(Locale.ROOT))
                    .put("database", node.stats().database())
                    .put("commit_micros", node.stats().commitMicros() / LATENCY_STEP_MICROS * LATENCY_STEP_MICROS);
            workerInMap(node.node())
                    .ifPresent(worker -> json.put("number", worker.number()).put("membership", membership(worker)));
        }
        return json;
    }

    private static String membership(WorkerInfo worker) {
        return worker.state().name().toLowerCase(Locale.ROOT);
    }

    private Optional<WorkerInfo> workerInMap(Node node) {
        return cluster.map().stream()
                .flatMap(map -> map.workers().stream())
                .filter(worker -> isSameWorker(node, worker))
                .findFirst();
    }

    /** A restarted worker reports its number only once it serves. Until then it is matched by name. */
    private static boolean isSameWorker(Node node, WorkerInfo worker) {
        return node.number().isPresent()
                ? node.number().getAsInt() == worker.number()
                : node.name().equals(worker.name()) && worker.state() != WorkerInfo.State.REMOVED;
    }

    /** Each partition is an array: leader, preferred leader, voters and, during a move, the next voters. */
    JsonArray partitions() {
        JsonArray json = new JsonArray();
        cluster.map().map(ClusterMap::partitions).ifPresent(all -> {
            for (int partition = 0; partition < all.size(); partition++) {
                json.add(partition(partition, all.get(partition)));
            }
        });
        return json;
    }

    private JsonArray partition(int partition, ClusterMap.Assignment assignment) {
        JsonArray json = new JsonArray()
                .add(cluster.leader(partition).orElse(NO_LEADER))
                .add(assignment.preferredLeader())
                .add(new JsonArray(assignment.config().voters().stream().boxed().toList()));
        return assignment.config().isJoint()
                ? json.add(new JsonArray(
                        assignment.config().nextVoters().stream().boxed().toList()))
                : json;
    }
}
