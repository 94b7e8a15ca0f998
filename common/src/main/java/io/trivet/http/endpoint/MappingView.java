package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.RequestFields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** {@code GET /v1/mapping?key=}, {@code /mapping} and {@code /map}: where a key is, whether or not it exists. */
public final class MappingView implements View {
    private final ClusterInfo cluster;
    private final ClusterSummary views;
    private final ClusterLookup names;
    private final String leaderField;

    public MappingView(ClusterInfo cluster, String leaderField) {
        this.leaderField = leaderField;
        this.cluster = cluster;
        this.views = new ClusterSummary(cluster);
        this.names = new ClusterLookup(cluster);
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        Bytes key = RequestFields.keyFromQuery(call.query());
        ClusterMap map = views.map();
        int partition = map.partitionOf(key.array());
        ClusterMap.Assignment assignment = map.assignment(partition);
        WorkerSet members = assignment.config().replicas();
        JsonObject answer = new JsonObject()
                .put("key", key.text())
                .put("partition", partition)
                .put(leaderField, names.nameOf(assignment.preferredLeader()));
        cluster.leader(partition).ifPresent(leader -> answer.put("leader", names.nameOf(leader)));
        return View.json(
                answer.put("replicas", new JsonArray(names.nameOf(members))).put("addresses", addresses(members)));
    }

    private JsonObject addresses(WorkerSet members) {
        JsonObject addresses = new JsonObject();
        views.workers()
                .forEach(worker -> worker.node().number().ifPresent(number -> {
                    if (members.contains(number) && !worker.node().url().isEmpty()) {
                        addresses.put(worker.node().name(), worker.node().url());
                    }
                }));
        return addresses;
    }
}
