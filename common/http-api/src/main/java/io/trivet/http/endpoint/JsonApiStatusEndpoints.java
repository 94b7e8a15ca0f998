package io.trivet.http.endpoint;

import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/** Serves {@code /health}, {@code /status}, {@code /nodes} and {@code /workers} of the JSON API. */
public record JsonApiStatusEndpoints(ClusterInfo cluster, TelemetrySource telemetry) {
    public ApiResponse health() {
        boolean ready = telemetry.ready().isHealthy();
        JsonObject json = new JsonObject()
                .put("status", ready ? "UP" : "DOWN")
                .put("workers_count", ClusterSummary.workers(cluster).size());
        return ApiResponse.json(ready ? 200 : 503, json);
    }

    public ApiResponse status() {
        NodeStatus self = cluster.self();
        JsonObject json = new JsonObject()
                .put("node_id", self.node().name())
                .put("role", self.role().name().toLowerCase(Locale.ROOT))
                .put("ready", telemetry.ready().isHealthy())
                .put("keys", self.stats().keys())
                .put("partitions_led", self.stats().leaderCount())
                .put("store", self.reportsNoProblem() ? "well" : self.stats().database())
                .put("map_version", self.stats().mapVersion())
                .put(
                        "rebalancing",
                        cluster.map().map(ClusterSummary::movingCount).orElse(0L) > 0)
                .put("workers", ClusterSummary.workersByHealth(cluster));
        cluster.map().ifPresent(map -> json.put("cluster_id", map.clusterId().toString()));
        return ApiResponse.json(200, json);
    }

    public ApiResponse workers() {
        JsonArray workers = new JsonArray();
        ClusterSummary.workers(cluster).forEach(worker -> workers.add(toJson(worker)));
        return ApiResponse.json(200, new JsonObject().put("workers", workers));
    }

    private JsonObject toJson(NodeStatus worker) {
        JsonObject json = new JsonObject()
                .put("node_id", worker.node().name())
                .put("status", worker.health().name())
                .put("address", worker.node().url());
        if (worker.heartbeatAgeMillis() != NodeStatus.NEVER_HEARD) {
            json.put("last_heartbeat_ms", worker.heartbeatAgeMillis());
        }
        json.put("keys", worker.stats().keys())
                .put("partitions_led", worker.stats().leaderCount());
        Optional<ClusterMap> map = cluster.map();
        OptionalInt number = worker.node().number();
        return map.isPresent() && number.isPresent()
                ? json.put("partitions", map.get().replicaCount(number.getAsInt()))
                : json;
    }
}
