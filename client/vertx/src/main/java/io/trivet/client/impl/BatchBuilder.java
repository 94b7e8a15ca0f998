package io.trivet.client.impl;

import io.trivet.api.KeyValue;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.Batch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Implements {@link Batch}. It encodes the operations, and {@link BatchRounds} sends them. */
final class BatchBuilder implements Batch {
    /** The estimated size of an operation without its key and value. */
    private static final int OPERATION_BYTES = 200;

    private final CallDispatcher dispatcher;
    private final Future<Problem> abortedBy;
    private final List<BatchOperation<?>> operations = new ArrayList<>();
    private boolean executed;

    BatchBuilder(CallDispatcher dispatcher, Future<Problem> abortedBy) {
        this.abortedBy = abortedBy;
        this.dispatcher = dispatcher;
    }

    @Override
    public Future<Optional<KeyValue>> get(String key) {
        return add(
                JsonObject.of("op", "get", "key", key),
                0,
                WriteCertainty.ofRead(),
                result -> result.getInteger("status") == 404 ? Optional.empty() : Optional.of(new StoredValue(result)));
    }

    @Override
    public Future<WriteResult> put(String key, Buffer value, WriteOptions options) {
        return addValue(write("put", key, options), value, options);
    }

    @Override
    public Future<WriteResult> restore(
            String key, Buffer value, long version, Instant expiresAt, WriteOptions options) {

        JsonObject json = write("restore", key, options)
                .put("version", version)
                .put("expires_at", Objects.toString(expiresAt, null));
        return addValue(json, value, options);
    }

    private Future<WriteResult> addValue(JsonObject json, Buffer value, WriteOptions options) {
        String base64 = Base64.getEncoder().encodeToString(value.getBytes());
        json.put("value", JsonObject.of("base64", base64)).put("type", options.getContentType());
        return add(json, base64.length(), WriteCertainty.ofWrite(options.getIdempotencyKey()), BatchBuilder::written);
    }

    private static WriteResult written(JsonObject result) {
        return new WriteResult(
                result.getInteger("status") == 201,
                result.getString("etag"),
                result.getLong("version"),
                result.getLong("fencing_number"),
                Optional.empty());
    }

    @Override
    public Future<Boolean> delete(String key, WriteOptions options) {

        return add(
                write("delete", key, options),
                0,
                WriteCertainty.ofWrite(options.getIdempotencyKey()),
                result -> result.getInteger("status") != 404);
    }

    @Override
    public Future<Long> increment(String key, long delta, WriteOptions options) {
        return add(
                write("increment", key, options).put("by", delta).put("max", options.getMax()),
                0,
                WriteCertainty.ofWrite(options.getIdempotencyKey()),
                result -> result.getLong("counter"));
    }

    @Override
    public Future<WriteResult> touch(String key, Duration ttl, WriteOptions options) {
        return add(
                write("touch", key, options).put("ttl", KeyRequests.format(Objects.requireNonNull(ttl, "ttl"))),
                0,
                WriteCertainty.ofWrite(options.getIdempotencyKey()),
                BatchBuilder::written);
    }

    private static JsonObject write(String op, String key, WriteOptions options) {
        OptionsCheck.requireApplicable(op, options);
        OptionsCheck.require(!options.isAcksAll(), "acksAll", "is not available in a batch");
        OptionsCheck.require(options.getTimeout() == null, "timeout", "belongs to the whole batch. Pass it to execute");
        return JsonObject.of("op", op, "key", key)
                .put("ttl", KeyRequests.format(options.getTtl()))
                .put("if_match", options.getIfMatch())
                .put("if_none_match", options.getIfNoneMatch());
    }

    private <T> Future<T> add(
            JsonObject json, int valueBytes, WriteCertainty certainty, Function<JsonObject, T> decoder) {
        requireNotExecuted();
        int keyBytes = RequestUri.utf8(Objects.requireNonNull(json.getString("key"), "key")).length;
        json.getMap().values().removeIf(Objects::isNull);
        Promise<T> result = dispatcher.callerPromise();
        operations.add(new BatchOperation<>(json, OPERATION_BYTES + keyBytes + valueBytes, certainty, decoder, result));
        return result.future();
    }

    @Override
    public Future<Map<Integer, TrivetException>> execute() {
        return execute(null);
    }

    @Override
    public Future<Map<Integer, TrivetException>> execute(Duration timeout) {
        requireNotExecuted();
        BatchRounds rounds = new BatchRounds(dispatcher, operations, dispatcher.deadline(timeout), abortedBy);
        executed = true;
        long bytes = operations.stream().mapToLong(BatchOperation::bytes).sum();
        return dispatcher
                .admit("batch", bytes, false, rounds::start, rounds::failRest)
                .map(finished -> failures());
    }

    private Map<Integer, TrivetException> failures() {
        Map<Integer, TrivetException> failures = new TreeMap<>();
        for (int i = 0; i < operations.size(); i++) {
            if (operations.get(i).failure() instanceof TrivetException failure) {
                failures.put(i, failure);
            }
        }
        return failures;
    }

    private void requireNotExecuted() {
        if (executed) {
            throw new IllegalStateException("This batch was already executed. Create another batch.");
        }
    }
}
