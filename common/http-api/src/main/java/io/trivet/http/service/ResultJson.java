package io.trivet.http.service;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.WriteReply;
import io.trivet.http.server.EntityTags;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Encodes the fields that several kinds of responses have in common, such as the metadata of a key. */
public final class ResultJson {
    public static final String STATUS = "status";

    /** The estimated memory for one operation and its result, without key and value. */
    public static final int BYTES_PER_OPERATION = 600;

    private ResultJson() {}

    public static String instant(long wallClockMillis) {
        return Instant.ofEpochMilli(wallClockMillis).toString();
    }

    /** Returns the status of a write that was applied. */
    public static int statusOf(WriteReply reply) {
        return switch (reply.kind()) {
            case DELETED -> 204;
            case CREATED -> 201;
            default -> 200;
        };
    }

    public static JsonObject ofWrite(Action action, WriteReply reply) {
        JsonObject result = new JsonObject().put(STATUS, statusOf(reply)).put("fencing_number", reply.fencingNumber());
        if (action instanceof Action.Increment) {
            result.put("counter", reply.counter());
        }
        return reply.version() == 0
                ? result
                : result.put("etag", EntityTags.format(reply.etag())).put("version", reply.version());
    }

    public static JsonObject ofRead(KeyState state) {
        Optional<Bytes> value = state.content().value();
        return putKey(new JsonObject().put(STATUS, 200), KeyMetadata.of(state), value);
    }

    public static JsonObject putKey(JsonObject json, KeyMetadata metadata, Optional<Bytes> value) {
        putKey(json::put, metadata, value);
        return json;
    }

    /** Adds the fields that a key has in every response. An absent key has only its time and its fencing number. */
    static void putKey(BiConsumer<String, Object> fields, KeyMetadata metadata, Optional<Bytes> value) {
        if (metadata.isPresent()) {
            fields.accept("version", metadata.version());
            fields.accept("etag", EntityTags.format(metadata.etag()));
            fields.accept("size", metadata.size());
            fields.accept("type", metadata.contentType());
        }
        putTimes(fields, metadata.writtenAt(), metadata.expiresAt());
        if (metadata.fencingNumber() > 0) {
            fields.accept("fencing_number", metadata.fencingNumber());
        }
        value.ifPresent(bytes -> fields.accept("value", ValueJson.tagged(bytes)));
    }

    static void putTimes(BiConsumer<String, Object> fields, long writtenAt, long expiresAt) {
        fields.accept("modified_at", instant(writtenAt));
        if (expiresAt != KeyState.NEVER) {
            fields.accept("expires_at", instant(expiresAt));
        }
    }
}
