package io.trivet.client.impl.key;

import io.trivet.api.KeyValue;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.impl.call.OptionsCheck;
import io.trivet.client.impl.call.RequestUri;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;

/** Encodes the operations of batches and transactions, and decodes their results. */
public final class OperationJson {
    private OperationJson() {}

    public static JsonObject get(String key) {
        return JsonObject.of("op", "get", "key", checked(key));
    }

    public static JsonObject write(String op, String key, WriteOptions options) {
        OptionsCheck.requireApplicable(op, options);
        return JsonObject.of("op", op, "key", checked(key))
                .put("ttl", KeyRequests.format(options.getTtl()))
                .put("min", options.getMin())
                .put("max", options.getMax())
                .put("type", options.getContentType())
                .put("if_match", options.getIfMatch())
                .put("if_none_match", options.getIfNoneMatch());
    }

    public static JsonObject write(String op, String key, Buffer value, WriteOptions options) {
        return write(op, key, options)
                .put("value", JsonObject.of("base64", Base64.getEncoder().encodeToString(value.getBytes())));
    }

    /** Rejects a key that UTF-8 cannot encode. */
    public static String checked(String key) {
        RequestUri.utf8(Objects.requireNonNull(key, "key"));
        return key;
    }

    public static JsonObject withoutNulls(JsonObject operation) {
        operation.getMap().values().removeIf(Objects::isNull);
        return operation;
    }

    public static Optional<KeyValue> read(JsonObject result) {
        return existed(result) ? Optional.of(StoredValue.of(result)) : Optional.empty();
    }

    public static boolean existed(JsonObject result) {
        return result.getInteger("status") != 404;
    }

    public static long sum(JsonObject result) {
        return result.getLong("counter");
    }

    public static WriteResult written(JsonObject result) {
        return new WriteResult(
                result.getInteger("status") == 201,
                result.getString("etag"),
                result.getLong("version"),
                result.getLong("fencing_number"),
                Optional.empty());
    }
}
