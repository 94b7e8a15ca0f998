package io.trivet.cli;

import io.trivet.api.KeyValue;
import io.trivet.api.WriteResult;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/** Formats a key with its value. The JSON has the same field names as a list of the HTTP API. */
final class EntryFormat {
    private EntryFormat() {}

    static JsonObject json(KeyValue entry) {
        JsonObject json = JsonObject.of("key", entry.key());
        if (entry.hasValue()) {
            json.put(
                    "value",
                    isText(entry)
                            ? JsonObject.of("text", entry.text())
                            : JsonObject.of("base64", Base64.getEncoder().encodeToString(entry.value())));
        }
        json.put("size", entry.size())
                .put("type", entry.contentType())
                .put("etag", entry.etag())
                .put("version", entry.version());
        entry.expiresAt().ifPresent(time -> json.put("expires_at", time.toString()));
        return json;
    }

    static JsonObject json(String key, WriteResult put) {
        return JsonObject.of("key", key, "created", put.created(), "etag", put.etag(), "version", put.version());
    }

    static String text(KeyValue entry) {
        String size = entry.size() == 1 ? "1 byte" : entry.size() + " bytes";
        return isText(entry) ? entry.text() : "(" + size + " of binary data)";
    }

    private static boolean isText(KeyValue entry) {
        return Arrays.equals(entry.text().getBytes(StandardCharsets.UTF_8), entry.value());
    }
}
