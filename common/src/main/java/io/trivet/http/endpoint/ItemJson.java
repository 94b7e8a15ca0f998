package io.trivet.http.endpoint;

import io.trivet.core.data.KeyState;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.server.EntityTags;
import io.trivet.http.service.ValueJson;
import io.vertx.core.json.JsonObject;
import java.time.Instant;

/** A key in a list, as JSON. */
final class ItemJson {
    private ItemJson() {}

    static JsonObject of(KeyListing.Item item) {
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

    static String instant(long wallClock) {
        return Instant.ofEpochMilli(wallClock).toString();
    }
}
