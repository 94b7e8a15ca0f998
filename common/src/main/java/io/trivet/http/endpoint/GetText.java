package io.trivet.http.endpoint;

import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.server.StrictDecoding;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.StoredValue;
import io.trivet.http.service.ValueJson;
import io.vertx.core.Future;

/** {@code GET /api/kv/{key}}: a value, and where it was read. */
public final class GetText implements Route.Endpoint {
    private final KeyValueService data;

    public GetText(KeyValueService data) {
        this.data = data;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        return data.read(TextKeys.of(call.pathVariable()), call)
                .map(seen -> seen.addHeaders(ApiResponse.text(200, sentence(seen))));
    }

    private static String sentence(StoredValue seen) {
        String value = StrictDecoding.decodeUtf8(seen.content().bytes().array())
                .orElseGet(() -> ValueJson.tagged(seen.content().bytes()).encode());
        return "Value: " + value + " (Source: " + seen.replica() + ")";
    }
}
