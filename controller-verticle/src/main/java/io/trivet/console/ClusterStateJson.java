package io.trivet.console;

import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Node;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.http.endpoint.ClusterEndpoints;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders the cluster's state for the page, with one method for each topic of the event stream. */
final class ClusterStateJson {
    private static final int LATENCY_STEP_MICROS = 100;
    private static final int NO_LEADER = -1;

    private final ClusterInfo cluster;

    ClusterStateJson(ClusterInfo cluster) {
        this.cluster = cluster;
    }

    JsonObject cluster() {
        RebalanceProgress progress = cluster.progress();
        JsonArray nodes = ClusterEndpoints.toJsonArray(cluster.nodes(), cluster);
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
                .map(this::node)
                .collect(Collectors.toList()));
    }

    private JsonObject node(NodeStatus node) {
        JsonObject json = new JsonObject()
                .put("name", node.node().name())
                .put("role", node.role().name().toLowerCase(Locale.ROOT))
                .put("controller", node.runsController())
                .put("health", node.health().name().toLowerCase(Locale.ROOT))
                .put("url", node.node().url())
                .put("version", node.node().release().name());
        if (node.role() == Role.WORKER) {
            json.put("state", node.state().name().toLowerCase(Locale.ROOT))
                    .put("database", node.stats().database())
                    .put("commit_micros", node.stats().commitMicros() / LATENCY_STEP_MICROS * LATENCY_STEP_MICROS)
                    .put("keys", node.stats().keys())
                    .put("leader_count", node.stats().leaderCount())
                    .put("keys_to_repair", node.stats().keysToRepair());
            if (node.disk() != DiskLevel.OK) {
                json.put("disk", node.disk().label());
            }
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
