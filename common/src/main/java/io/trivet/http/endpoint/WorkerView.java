package io.trivet.http.endpoint;

import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.service.ClusterLookup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** {@code GET /v1/workers/{id}}: one worker, by name or number, and its partitions. */
public final class WorkerView implements View {
    private final ClusterInfo cluster;
    private final ClusterSummary views;

    public WorkerView(ClusterInfo cluster) {
        this.cluster = cluster;
        this.views = new ClusterSummary(cluster);
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        String id = ClusterLookup.nameFromPath(call.pathVariable());
        NodeStatus worker = find(id).orElseThrow(() -> {
            ClusterLookup.requireMap(cluster);
            return ClusterLookup.noSuchWorker(id);
        });
        JsonObject answer = views.node(worker);
        Optional<ClusterMap> map = cluster.map();
        OptionalInt number = worker.node().number();
        if (map.isPresent() && number.isPresent()) {
            List<Integer> member = ClusterSummary.partitions(map.get(), number.getAsInt());
            List<Integer> leads = member.stream()
                    .filter(partition -> cluster.leader(partition).equals(number))
                    .toList();
            answer.put("partitions", new JsonArray(member)).put("partitions_led", new JsonArray(leads));
        }
        return View.json(answer);
    }

    private Optional<NodeStatus> find(String id) {
        Optional<NodeStatus> named = views.workers().stream()
                .filter(node -> node.node().name().equals(id))
                .findFirst();
        return named.or(() -> views.workers().stream()
                .filter(node -> node.node().number().isPresent()
                        && Integer.toString(node.node().number().getAsInt()).equals(id))
                .findFirst());
    }
}
