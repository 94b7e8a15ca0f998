package io.trivet.http.service;

import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.WriteReply;
import io.trivet.http.server.EntityTags;
import io.vertx.core.json.JsonObject;
import java.time.Instant;

/** Encodes the fields that several kinds of results have in common, such as those of batches and transactions. */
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

    public static JsonObject ofRead(KeyState state, KeyState.Content.Value content) {
        JsonObject result = new JsonObject()
                .put(STATUS, 200)
                .put("etag", EntityTags.format(state.etag()))
                .put("version", state.version())
                .put("fencing_number", state.fencingNumber())
                .put("type", content.mediaType())
                .put("value", ValueJson.tagged(content.bytes()));
        ReadResponse.expiryOf(state).ifPresent(instant -> result.put("expires_at", instant));
        return result;
    }
}
