package io.trivet.client.impl.key;

import io.trivet.api.KeyValue;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.Batch;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.OptionsCheck;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.RequestUri;
import io.trivet.client.impl.call.WriteCertainty;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Implements {@link Batch}. It encodes the operations, and {@link BatchRounds} sends them. */
public final class BatchBuilder implements Batch {
    /** The estimated size of an operation without its key and value. */
    private static final int OPERATION_BYTES = 200;

    private final CallDispatcher dispatcher;
    private final Future<Problem> abortedBy;
    private final List<BatchOperation<?>> operations = new ArrayList<>();
    private boolean executed;

    public BatchBuilder(CallDispatcher dispatcher, Future<Problem> abortedBy) {
        this.abortedBy = abortedBy;
        this.dispatcher = dispatcher;
    }

    @Override
    public Future<Optional<KeyValue>> get(String key) {
        return add(OperationJson.get(key), WriteCertainty.ofRead(), OperationJson::read);
    }

    @Override
    public Future<WriteResult> put(String key, Buffer value, WriteOptions options) {
        return addWrite(OperationJson.write("put", key, value, options), options, OperationJson::written);
    }

    @Override
    public Future<WriteResult> restore(
            String key, Buffer value, long version, Instant expiresAt, WriteOptions options) {
        JsonObject json = OperationJson.write("restore", key, value, options)
                .put("version", version)
                .put("expires_at", Objects.toString(expiresAt, null));
        return addWrite(json, options, OperationJson::written);
    }

    @Override
    public Future<Boolean> delete(String key, WriteOptions options) {
        return addWrite(OperationJson.write("delete", key, options), options, OperationJson::existed);
    }

    @Override
    public Future<Long> increment(String key, long delta, WriteOptions options) {
        return addWrite(OperationJson.write("increment", key, options).put("by", delta), options, OperationJson::sum);
    }

    @Override
    public Future<WriteResult> touch(String key, Duration ttl, WriteOptions options) {
        JsonObject json = OperationJson.write("touch", key, options)
                .put("ttl", KeyRequests.format(Objects.requireNonNull(ttl, "ttl")));
        return addWrite(json, options, OperationJson::written);
    }

    public <T> Future<T> addWrite(JsonObject json, WriteOptions options, Function<JsonObject, T> decoder) {
        OptionsCheck.require(options.getSession() == null, "session", "is not available in a batch");
        OptionsCheck.require(!options.isAcksAll(), "acksAll", "is not available in a batch");
        OptionsCheck.require(options.getTimeout() == null, "timeout", "belongs to the whole batch. Pass it to execute");
        return add(OperationJson.withoutNulls(json), WriteCertainty.ofWrite(options.getIdempotencyKey()), decoder);
    }

    private <T> Future<T> add(JsonObject json, WriteCertainty certainty, Function<JsonObject, T> decoder) {
        requireNotExecuted();
        int keyBytes = RequestUri.utf8(json.getString("key")).length;
        JsonObject value = json.getJsonObject("value");
        int valueBytes = value == null ? 0 : value.getString("base64").length();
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
                .admit("batch", bytes, false, () -> rounds.start(false), rounds::failRest)
                .map(finished -> failures());
    }

    public int size() {
        return operations.size();
    }

    /** Runs outside the limits on pending calls. Call this method only on the event loop. */
    public void executeAsRenewal(long deadline) {
        new BatchRounds(dispatcher, operations, deadline, abortedBy).start(true);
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
