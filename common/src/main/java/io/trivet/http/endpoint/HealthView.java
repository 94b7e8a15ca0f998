package io.trivet.http.endpoint;

import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.json.JsonObject;

/** {@code GET /health}, of the envelope face: whether this node can serve, and how many workers there are. */
public final class HealthView implements View {
    private final TelemetrySource instruments;
    private final ClusterSummary views;

    public HealthView(ClusterInfo cluster, TelemetrySource instruments) {
        this.instruments = instruments;
        this.views = new ClusterSummary(cluster);
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        boolean ready = instruments.ready().isHealthy();
        return ApiResponse.json(
                ready ? 200 : 503,
                new JsonObject()
                        .put("status", ready ? "UP" : "DOWN")
                        .put("workers_count", views.workers().size()));
    }
}
