package io.trivet.http.endpoint;

import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** {@code GET /v1/workers}. */
public final class WorkersView implements View {
    private final ClusterSummary views;

    public WorkersView(ClusterInfo cluster) {
        this.views = new ClusterSummary(cluster);
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        JsonArray workers = new JsonArray();
        views.workers().forEach(worker -> workers.add(views.node(worker)));
        return View.json(new JsonObject().put("workers", workers));
    }
}
