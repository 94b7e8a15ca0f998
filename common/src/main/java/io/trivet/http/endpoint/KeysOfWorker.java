package io.trivet.http.endpoint;

import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.ListParameters;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** {@code GET /keys}: the keys that this worker stores, or the one named by {@code ?worker=}; a page at a time. */
public final class KeysOfWorker implements Route.Endpoint {
    private final KeyValueService data;

    public KeysOfWorker(KeyValueService data) {
        this.data = data;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        int worker = data.storage().worker(call.query());
        ListParameters terms = ListParameters.of(call.query(), 1_000, 1_000);
        return data.storage().page(worker, terms, data.timeoutMillis(call)).map(part -> {
            JsonArray keys = new JsonArray();
            part.items().forEach(item -> keys.add(item.key().text()));
            JsonObject answer =
                    new JsonObject().put("node_id", data.names().nameOf(worker)).put("keys", keys);
            part.next().ifPresent(token -> answer.put("next", token));
            return ApiResponse.json(200, answer);
        });
    }
}
