package io.trivet.client.impl.key;

import io.trivet.api.KeyVersions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** One version of a key, as a node reported it. */
record StoredVersion(
        String site, long count, Buffer bytes, String contentType, Instant modifiedAt, Optional<Instant> expiresAt)
        implements KeyVersions.Version {

    static KeyVersions allOf(JsonObject response) {
        JsonObject counts = response.getJsonObject("clock");
        Map<String, Long> clock = new TreeMap<>();
        counts.fieldNames().forEach(site -> clock.put(site, counts.getLong(site)));
        return new KeyVersions(
                Objects.requireNonNull(response.getString("etag"), "the ETag is missing"),
                Collections.unmodifiableMap(clock),
                response.getJsonArray("versions").stream()
                        .map(json -> of((JsonObject) json))
                        .toList());
    }

    private static KeyVersions.Version of(JsonObject json) {
        return new StoredVersion(
                json.getString("site"),
                json.getLong("count"),
                StoredValue.decode(json.getJsonObject("value")),
                json.getString("type"),
                json.getInstant("modified_at"),
                Optional.ofNullable(json.getInstant("expires_at")));
    }

    @Override
    public byte[] value() {
        return bytes.getBytes();
    }

    /** Leaves out the value, which may be large or secret. */
    @Override
    public String toString() {
        return site + " (count " + count + ", " + bytes.length() + " bytes)";
    }
}
