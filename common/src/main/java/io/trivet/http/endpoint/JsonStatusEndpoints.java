package io.trivet.http.endpoint;

import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.OptionalInt;

/** {@code GET /nodes} and {@code /workers}, of the envelope face: the workers, and how each does. */
public final class JsonStatusEndpoints implements View {
    private final ClusterInfo cluster;
    private final ClusterSummary views;

    public JsonStatusEndpoints(ClusterInfo cluster) {
        this.cluster = cluster;
        this.views = new ClusterSummary(cluster);
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        JsonArray workers = new JsonArray();
        views.workers().forEach(worker -> workers.add(worker(worker)));
        return View.json(new JsonObject().put("workers", workers));
    }

    private JsonObject worker(NodeStatus worker) {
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
                ? json.put("partitions", ClusterSummary.replicas(map.get(), number.getAsInt()))
                : json;
    }
}
