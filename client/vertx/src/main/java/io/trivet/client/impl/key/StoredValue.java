package io.trivet.client.impl.key;

import io.trivet.api.KeyValue;
import io.trivet.client.impl.call.NodeResponse;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A key as a node reported it. Times are parsed on demand, because few callers need them.
 *
 * @param bytes null if the value was left out
 */
public record StoredValue(
        String key,
        Buffer bytes,
        int size,
        String contentType,
        String etag,
        long version,
        OptionalLong fencingNumber,
        String modifiedText,
        String expiresText,
        OptionalInt conflicts)
        implements KeyValue {

    /** Reads the response to a GET. */
    static KeyValue of(String key, NodeResponse response) {
        MultiMap headers = response.headers();
        String conflicts = headers.get("trivet-conflicts");
        return new StoredValue(
                key,
                response.body(),
                response.body().length(),
                headers.get(HttpHeaders.CONTENT_TYPE),
                response.etag(),
                response.version(),
                ifKnown(headers.contains(NodeResponse.FENCING_NUMBER) ? response.fencingNumber() : 0),
                headers.get("trivet-modified-at"),
                headers.get("trivet-expires-at"),
                OptionalInt.of(conflicts == null ? 0 : Integer.parseInt(conflicts)));
    }

    /** Reads an entry of a list, a batch, a transaction, a watch or a history. */
    public static KeyValue of(JsonObject json) {
        Buffer bytes = json.containsKey("value") ? decode(json.getJsonObject("value")) : null;
        return new StoredValue(
                Objects.requireNonNull(json.getString("key"), "the key is missing"),
                bytes,
                bytes == null ? json.getInteger("size") : bytes.length(),
                json.getString("type"),
                Objects.requireNonNull(json.getString("etag"), "the ETag is missing"),
                json.getLong("version"),
                ifKnown(json.getLong("fencing_number", 0L)),
                json.getString("modified_at"),
                json.getString("expires_at"),
                json.containsKey("conflicts") ? OptionalInt.of(json.getInteger("conflicts")) : OptionalInt.empty());
    }

    private static OptionalLong ifKnown(long fencingNumber) {
        return fencingNumber == 0 ? OptionalLong.empty() : OptionalLong.of(fencingNumber);
    }

    static Buffer decode(JsonObject value) {
        return value.containsKey("text")
                ? Buffer.buffer(value.getString("text"))
                : Buffer.buffer(Base64.getDecoder().decode(value.getString("base64")));
    }

    @Override
    public boolean hasValue() {
        return bytes != null;
    }

    @Override
    public byte[] value() {
        if (bytes == null) {
            throw new IllegalStateException("The value of '" + key + "' was left out. Read the key to get it.");
        }
        return bytes.getBytes();
    }

    @Override
    public Optional<Instant> modifiedAt() {
        return Optional.ofNullable(modifiedText).map(Instant::parse);
    }

    @Override
    public Optional<Instant> expiresAt() {
        return Optional.ofNullable(expiresText).map(Instant::parse);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StoredValue that
                && key.equals(that.key)
                && etag.equals(that.etag)
                && Objects.equals(expiresText, that.expiresText);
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
