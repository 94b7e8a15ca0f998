package io.trivet.http.endpoint;

import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/** {@code GET /status}, of the envelope face: this node at a glance. */
public final class StatusView implements View {
    private final ClusterInfo cluster;
    private final TelemetrySource instruments;
    private final ClusterSummary views;

    public StatusView(ClusterInfo cluster, TelemetrySource instruments) {
        this.cluster = cluster;
        this.instruments = instruments;
        this.views = new ClusterSummary(cluster);
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        NodeStatus self = cluster.self();
        JsonObject status = new JsonObject()
                .put("node_id", self.node().name())
                .put("role", self.role().name().toLowerCase(Locale.ROOT))
                .put("ready", instruments.ready().isHealthy())
                .put("keys", self.stats().keys())
                .put("partitions_led", self.stats().leaderCount())
                .put(
                        "store",
                        self.stats().database().equals(NodeStatus.Stats.OK)
                                ? "well"
                                : self.stats().database())
                .put("map_version", self.stats().mapVersion())
                .put("rebalancing", cluster.map().map(ClusterSummary::moving).orElse(0L) > 0)
                .put("workers", views.counts());
        cluster.map().ifPresent(map -> status.put("cluster_id", map.clusterId().toString()));
        return View.json(status);
    }
}
