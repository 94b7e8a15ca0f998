package io.trivet.cli.terminal;

import io.trivet.api.KeyValue;
import io.trivet.api.KeyVersions;
import io.trivet.api.WriteResult;
import io.trivet.api.impl.Plurals;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/** Formats a key with its value. The JSON has the same field names as a list of the HTTP API. */
public final class EntryFormat {
    private EntryFormat() {}

    public static JsonObject json(KeyValue entry) {
        JsonObject json = JsonObject.of("key", entry.key());
        if (entry.hasValue()) {
            json.put("value", json(entry.value()));
        }
        json.put("size", entry.size())
                .put("type", entry.contentType())
                .put("etag", entry.etag())
                .put("version", entry.version());
        entry.fencingNumber().ifPresent(number -> json.put("fencing_number", number));
        entry.modifiedAt().ifPresent(time -> json.put("modified_at", time.toString()));
        entry.expiresAt().ifPresent(time -> json.put("expires_at", time.toString()));
        if (entry.conflicts().orElse(0) > 0) {
            json.put("conflicts", entry.conflicts().getAsInt());
        }
        return json;
    }

    public static JsonObject json(String key, WriteResult put) {
        return JsonObject.of("key", key, "created", put.created(), "etag", put.etag(), "version", put.version());
    }

    public static JsonObject json(String key, KeyVersions all) {
        JsonArray versions = new JsonArray();
        for (KeyVersions.Version version : all.versions()) {
            JsonObject json = JsonObject.of("site", version.site(), "count", version.count())
                    .put("value", json(version.value()))
                    .put("type", version.contentType())
                    .put("modified_at", version.modifiedAt().toString());
            version.expiresAt().ifPresent(time -> json.put("expires_at", time.toString()));
            versions.add(json);
        }
        return JsonObject.of("key", key, "etag", all.etag(), "clock", all.clock(), "versions", versions);
    }

    public static JsonObject json(byte[] value) {
        return asText(value)
                .map(text -> JsonObject.of("text", text))
                .orElseGet(() -> JsonObject.of("base64", Base64.getEncoder().encodeToString(value)));
    }

    public static String text(KeyValue entry) {
        return text(entry.value());
    }

    public static String text(byte[] value) {
        return asText(value).orElse("(" + Plurals.count(value.length, "byte") + " of binary data)");
    }

    private static Optional<String> asText(byte[] value) {
        String text = new String(value, StandardCharsets.UTF_8);
        return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), value) ? Optional.of(text) : Optional.empty();
    }
}
