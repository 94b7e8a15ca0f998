package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.Route;
import io.trivet.http.service.JsonSplice;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.RequestFields;
import io.trivet.http.service.StoredValue;
import io.trivet.http.service.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;

/**
 * {@code GET /kv/{key}} and {@code GET /kv?key=}: a value, and where it was read. The ETag is a member and no header
 * field: it is the value's, and what is answered here changes without it.
 */
public final class GetEnvelope implements Route.Endpoint {
    private final KeyValueService data;
    private final Function<ApiRequest, Bytes> key;

    private GetEnvelope(KeyValueService data, Function<ApiRequest, Bytes> key) {
        this.data = data;
        this.key = key;
    }

    public static GetEnvelope byPath(KeyValueService data) {
        return new GetEnvelope(data, call -> RequestFields.keyFromPath(call.pathVariable()));
    }

    public static GetEnvelope byQuery(KeyValueService data) {
        return new GetEnvelope(data, call -> RequestFields.keyFromQuery(call.query()));
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        Bytes wanted = key.apply(call);
        return data.read(wanted, call).map(seen -> seen.addHeaders(content(wanted, seen)));
    }

    private static ApiResponse content(Bytes key, StoredValue seen) {
        JsonObject head = new JsonObject().put("key", key.text());
        JsonObject tail = new JsonObject()
                .put("type", seen.content().mediaType())
                .put("version", seen.state().version())
                .put("clock", seen.clock())
                .put("etag", EntityTags.format(seen.state().etag()))
                .put("source", seen.replica());
        seen.expiry().ifPresent(instant -> tail.put("expires_at", instant));
        byte[] value = ValueJson.plain(seen.content().bytes(), seen.content().mediaType());
        return ApiResponse.of(200).body(ApiResponse.JSON, JsonSplice.between(head, "value", value, tail));
    }
}
