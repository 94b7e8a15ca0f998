package io.trivet.http.endpoint;

import io.trivet.core.planning.AdminCommand;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.vertx.core.Future;

/** {@code POST /v1/rebalance}, and {@code /rebalance} of the envelope face. */
public final class Rebalance implements Route.Endpoint {
    private final AdminEndpoints giving;

    public Rebalance(AdminEndpoints giving) {
        this.giving = giving;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        return giving.give(new AdminCommand.Rebalance(), call);
    }
}
