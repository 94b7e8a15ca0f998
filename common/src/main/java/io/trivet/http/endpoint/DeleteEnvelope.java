package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.RequestFields;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;

/** {@code DELETE /kv/{key}} and {@code DELETE /kv?key=}. */
public final class DeleteEnvelope implements Route.Endpoint {
    private final KeyValueService data;
    private final Function<ApiRequest, Bytes> key;

    private DeleteEnvelope(KeyValueService data, Function<ApiRequest, Bytes> key) {
        this.data = data;
        this.key = key;
    }

    public static DeleteEnvelope byPath(KeyValueService data) {
        return new DeleteEnvelope(data, call -> RequestFields.keyFromPath(call.pathVariable()));
    }

    public static DeleteEnvelope byQuery(KeyValueService data) {
        return new DeleteEnvelope(data, call -> RequestFields.keyFromQuery(call.query()));
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        Bytes gone = key.apply(call);
        return data.write(gone, new Operation.Action.Delete(), call).map(written -> {
            JsonObject answer = new JsonObject()
                    .put("key", gone.text())
                    .put("deleted", true)
                    .put("primary", written.replica());
            return written.addHeaders(ApiResponse.json(200, answer));
        });
    }
}
