package io.trivet.http.endpoint;

import io.trivet.core.data.Operation;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.RequestFields;
import io.vertx.core.Future;

/** {@code DELETE /v1/kv/{key}}. */
public final class DeleteKey implements Route.Endpoint {
    private final KeyValueService data;

    public DeleteKey(KeyValueService data) {
        this.data = data;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        return data.write(RequestFields.keyFromPath(call.pathVariable()), new Operation.Action.Delete(), call)
                .map(written -> written.addHeadersWithEtag(ApiResponse.of(204)));
    }
}
