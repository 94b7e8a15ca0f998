package io.trivet.http.endpoint;

import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** An endpoint that answers at once. */
@FunctionalInterface
interface View extends Route.Endpoint {
    ApiResponse show(ApiRequest call);

    @Override
    default Future<ApiResponse> serve(ApiRequest call) {
        return Future.succeededFuture(show(call));
    }

    static ApiResponse json(JsonObject content) {
        return ApiResponse.json(200, content);
    }
}
