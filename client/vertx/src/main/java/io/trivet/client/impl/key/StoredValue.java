package io.trivet.client.impl.key;

import io.trivet.api.KeyValue;
import io.trivet.client.impl.call.NodeResponse;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** A key as a node reported it. Times are parsed on demand, because few callers need them. */
public final class StoredValue implements KeyValue {
    private final String key;
    private final Buffer value;
    private final int size;
    private final String contentType;
    private final String etag;
    private final long version;
    private final long fencingNumber;
    private final String modifiedAt;
    private final String expiresAt;
    private final OptionalInt conflicts;

    /** Reads the response to a GET. */
    StoredValue(String key, NodeResponse response) {
        this.key = key;
        value = response.body();
        size = value.length();
        contentType = response.headers().get(HttpHeaders.CONTENT_TYPE);
        etag = response.etag();
        version = response.version();
        fencingNumber = response.headers().contains(NodeResponse.FENCING_NUMBER) ? response.fencingNumber() : 0;
        modifiedAt = response.headers().get(HttpHeaders.LAST_MODIFIED);
        expiresAt = response.headers().get("trivet-expires-at");
        String further = response.headers().get("trivet-conflicts");
        conflicts = OptionalInt.of(further == null ? 0 : Integer.parseInt(further));
    }

    /** Reads an entry of a list, a batch or a watch. */
    public StoredValue(JsonObject json) {
        key = Objects.requireNonNull(json.getString("key"), "the key is missing");
        value = json.containsKey("value") ? decode(json.getJsonObject("value")) : null;
        size = value == null ? json.getInteger("size") : value.length();
        contentType = json.getString("type");
        etag = Objects.requireNonNull(json.getString("etag"), "the ETag is missing");
        version = json.getLong("version");
        fencingNumber = json.getLong("fencing_number", 0L);
        modifiedAt = json.getString("modified_at");
        expiresAt = json.getString("expires_at");
        conflicts = json.containsKey("conflicts") ? OptionalInt.of(json.getInteger("conflicts")) : OptionalInt.empty();
    }

    static Buffer decode(JsonObject value) {
        return value.containsKey("text")
                ? Buffer.buffer(value.getString("text"))
                : Buffer.buffer(Base64.getDecoder().decode(value.getString("base64")));
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public boolean hasValue() {
        return value != null;
    }

    @Override
    public byte[] value() {
        if (value == null) {
            throw new IllegalStateException("The value of '" + key + "' was left out. Read the key to get it.");
        }
        return value.getBytes();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public String contentType() {
        return contentType;
    }

    @Override
    public String etag() {
        return etag;
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public OptionalLong fencingNumber() {
        return fencingNumber == 0 ? OptionalLong.empty() : OptionalLong.of(fencingNumber);
    }

    @Override
    public Optional<Instant> modifiedAt() {
        return modifiedAt != null && modifiedAt.endsWith("Z")
                ? Optional.of(Instant.parse(modifiedAt))
                : NodeResponse.parseDate(modifiedAt);
    }

    @Override
    public Optional<Instant> expiresAt() {
        return Optional.ofNullable(expiresAt).map(Instant::parse);
    }

    @Override
    public OptionalInt conflicts() {
        return conflicts;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StoredValue that
                && key.equals(that.key)
                && etag.equals(that.etag)
                && Objects.equals(expiresAt, that.expiresAt);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, etag);
    }

    /** Leaves out the value, which may be large or secret. */
    @Override
    public String toString() {
        return key + " (version " + version + ", " + size + " bytes)";
    }
}
