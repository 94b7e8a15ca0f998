package io.trivet.http.endpoint;

import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.service.ClusterLookup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.stream.IntStream;

/** {@code GET /v1/cluster}: the whole at a glance. */
public final class ClusterEndpoints implements View {
    private final ClusterInfo cluster;
    private final ClusterSummary views;
    private final ProgressJson progress;
    private final ClusterLookup names;

    public ClusterEndpoints(ClusterInfo cluster, ProgressJson progress) {
        this.cluster = cluster;
        this.progress = progress;
        this.names = new ClusterLookup(cluster);
        this.views = new ClusterSummary(cluster);
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        ClusterMap map = views.map();
        JsonArray nodes = new JsonArray();
        cluster.nodes().forEach(node -> nodes.add(views.node(node)));
        int partitions = map.partitions().size();
        long led = IntStream.range(0, partitions)
                .filter(partition -> cluster.leader(partition).isPresent())
                .count();
        JsonObject answer = new JsonObject()
                .put("cluster_id", map.clusterId().toString())
                .put("map_version", map.version())
                .put("replicas", map.replicationFactor())
                .put("partitions", partitions)
                .put("partitions_led", led)
                .put("partitions_moving", ClusterSummary.moving(map))
                .put("progress", progress.now())
                .put("workers", views.counts())
                .put("answered_by", cluster.self().node().name())
                .put("nodes", nodes);
        cluster.activeController().ifPresent(keeper -> answer.put("active_controller", keeper));
        if (map.recoveredInVersion() > 0) {
            answer.put("last_recovery_map_version", map.recoveredInVersion());
        }
        Outage.sentence(PartitionHealth.of(cluster, map), names)
                .ifPresent(why -> answer.put("unavailable_because", why));
        return View.json(answer);
    }
}
