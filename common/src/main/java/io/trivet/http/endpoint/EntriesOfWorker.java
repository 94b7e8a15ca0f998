package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.server.StrictDecoding;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.ListParameters;
import io.trivet.http.service.ValueJson;
import io.trivet.http.service.WorkerStorageReader.ResultPage;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * {@code GET /api/kv/worker/{id}}: every key and value that a worker stores, a page at a time. As JSON, for keys and
 * values may hold line ends.
 */
public final class EntriesOfWorker implements Route.Endpoint {
    private final KeyValueService data;

    public EntriesOfWorker(KeyValueService data) {
        this.data = data;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        int worker = data.storage().named(ClusterLookup.nameFromPath(call.pathVariable()));
        ListParameters asked = ListParameters.of(call.query(), 100, 1_000);
        ListParameters terms = new ListParameters(asked.after(), asked.limit(), true);
        return data.storage()
                .page(worker, terms, data.timeoutMillis(call))
                .map(part -> ApiResponse.json(200, content(data.names().nameOf(worker), part)));
    }

    private static JsonObject content(String worker, ResultPage part) {
        JsonArray entries = new JsonArray();
        for (KeyListing.Item item : part.items()) {
            JsonObject entry = new JsonObject().put("key", item.key().text()).put("version", item.version());
            item.value().ifPresent(value -> entry.put("value", value(value)));
            entries.add(entry);
        }
        JsonObject content = new JsonObject().put("worker", worker).put("entries", entries);
        part.next().ifPresent(token -> content.put("next", token));
        return content;
    }

    private static Object value(Bytes value) {
        return StrictDecoding.decodeUtf8(value.array())
                .<Object>map(text -> text)
                .orElseGet(() -> ValueJson.tagged(value));
    }
}
