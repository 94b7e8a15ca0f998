package io.trivet.http.endpoint;

import io.trivet.core.data.Precondition;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.RequestFields;
import io.trivet.http.service.RequestPreconditions;
import io.vertx.core.Future;

/** {@code GET /v1/kv/{key}}: the bytes as they were stored. HEAD is the same without them. */
public final class GetKey implements Route.Endpoint {
    private final KeyValueService data;

    public GetKey(KeyValueService data) {
        this.data = data;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        Precondition condition = RequestPreconditions.of(call);
        return data.read(RequestFields.keyFromPath(call.pathVariable()), call)
                .map(seen -> seen.toResponse(condition, data.wallClock()));
    }
}
