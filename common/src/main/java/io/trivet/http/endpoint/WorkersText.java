package io.trivet.http.endpoint;

import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import java.util.stream.Collectors;

/** {@code GET /api/kv/workers}, of the text face: a line for each worker. */
public final class WorkersText implements View {
    private final ClusterSummary views;

    public WorkersText(ClusterInfo cluster) {
        this.views = new ClusterSummary(cluster);
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        return ApiResponse.text(
                200, views.workers().stream().map(WorkersText::line).collect(Collectors.joining("\n", "", "\n")));
    }

    private static String line(NodeStatus worker) {
        return worker.node().name() + ": " + worker.health() + ", "
                + worker.stats().keys() + " keys, leads " + worker.stats().leaderCount() + " partitions, "
                + worker.node().url();
    }
}
