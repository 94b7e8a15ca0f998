package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.http.backend.KeyListing.Item;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.Route.Endpoint;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.ListParameters;
import io.trivet.http.service.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;

/** Serves {@code GET /v1/kv}, which lists keys in byte order. The list is not a snapshot, not even within a page. */
public final class ListKeysEndpoint implements Endpoint {
    private final KeyValueService service;

    public ListKeysEndpoint(KeyValueService service) {
        this.service = service;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest request) {
        Bytes prefix = Bytes.utf8(request.query().get("prefix").orElse(""));
        ListParameters parameters = ListParameters.of(request.query(), 100, 1_000);
        return service.list(prefix, parameters, service.timeoutMillis(request)).map(page -> {
            JsonArray keys = new JsonArray();
            page.items().forEach(item -> keys.add(toJson(item)));
            JsonObject json = new JsonObject().put("keys", keys);
            page.next().ifPresent(token -> json.put("next", token));
            return ApiResponse.json(200, json);
        });
    }

    private static JsonObject toJson(Item item) {
        JsonObject json = new JsonObject()
                .put("key", item.key().text())
                .put("version", item.version())
                .put("etag", EntityTags.format(item.etag()))
                .put("size", item.size())
                .put("type", item.type())
                .put("modified_at", instant(item.writtenAt()));
        if (item.expiresAt() != KeyState.NEVER) {
            json.put("expires_at", instant(item.expiresAt()));
        }
        item.value().ifPresent(value -> json.put("value", ValueJson.tagged(value)));
        return json;
    }

    private static String instant(long wallClock) {
        return Instant.ofEpochMilli(wallClock).toString();
    }
}
