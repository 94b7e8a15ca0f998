package io.trivet.http.endpoint;

import io.trivet.core.planning.AdminCommand;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.service.ClusterLookup;
import io.vertx.core.Future;
import java.util.function.IntFunction;

/** {@code POST /v1/workers/{id}/drain} and its like: an order about one worker, by its name or number. */
public final class WorkerOrder implements Route.Endpoint {
    private final AdminEndpoints giving;
    private final ClusterInfo cluster;
    private final ClusterLookup names;
    private final IntFunction<AdminCommand> order;

    public WorkerOrder(AdminEndpoints giving, ClusterInfo cluster, IntFunction<AdminCommand> order) {
        this.giving = giving;
        this.cluster = cluster;
        this.names = new ClusterLookup(cluster);
        this.order = order;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        // Before the first map no worker has a name, and that is no reason to say there is no such worker.
        ClusterLookup.requireMap(cluster);
        String id = ClusterLookup.nameFromPath(call.pathVariable());
        return giving.give(order.apply(names.requireWorker(id)), call);
    }
}
