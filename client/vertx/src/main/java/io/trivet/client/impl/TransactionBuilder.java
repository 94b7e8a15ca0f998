package io.trivet.client.impl;

import io.trivet.api.TransactionResult;
import io.trivet.api.WriteOptions;
import io.trivet.client.Lease;
import io.trivet.client.Transaction;
import io.trivet.client.impl.call.OptionsCheck;
import io.trivet.client.impl.key.OperationJson;
import io.trivet.client.impl.lock.OwnedKeys;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Implements {@link Transaction}. It encodes the conditions and operations, and {@link TransactionCall} sends them. */
final class TransactionBuilder implements Transaction {
    private final ClusterClient client;
    private final List<JsonObject> conditions = new ArrayList<>();
    private final List<JsonObject> operations = new ArrayList<>();
    private final TransactionCommits commits = new TransactionCommits();

    TransactionBuilder(ClusterClient client) {
        this.client = client;
    }

    @Override
    public Transaction ifHeld(Lease lease) {
        return lease instanceof OwnedKeys.KeyLease owned
                ? ifMatch(lease.key(), owned.ifUnchanged.getIfMatch())
                : Transaction.super.ifHeld(lease);
    }

    /** The server joins prefix and name again. Splitting at the first slash never leaves the name empty. */
    @Override
    public Transaction ifHeld(String lockKey, UUID leaseId) {
        int nameStart = OperationJson.checked(lockKey).indexOf('/') + 1;
        OptionsCheck.require(
                nameStart > 0 && nameStart < lockKey.length(), "lockKey", "needs a prefix and a name, as in locks/job");
        JsonObject held = JsonObject.of("lock", lockKey.substring(nameStart), "lease", leaseId.toString());
        return add(conditions, held.put("prefix", lockKey.substring(0, nameStart)));
    }

    @Override
    public Transaction ifHeld(String lockKey, UUID leaseId, long fencingNumber) {
        ifHeld(lockKey, leaseId);
        conditions.getLast().put("fencing_number", fencingNumber);
        return this;
    }

    @Override
    public Transaction ifAbsent(String key) {
        return require(key, "if_none_match", "*");
    }

    @Override
    public Transaction ifMatch(String key, String etag) {
        return require(key, "if_match", Objects.requireNonNull(etag, "etag"));
    }

    @Override
    public Transaction ifVersion(String key, long version) {
        return require(key, "version", version);
    }

    private Transaction require(String key, String test, Object expected) {
        return add(conditions, JsonObject.of("key", OperationJson.checked(key), test, expected));
    }

    private Transaction add(List<JsonObject> steps, JsonObject step) {
        commits.requireChangeable();
        steps.add(step);
        return this;
    }

    @Override
    public Transaction get(String key) {
        return add(operations, OperationJson.get(key));
    }

    @Override
    public Transaction put(String key, String value, WriteOptions options) {
        Objects.requireNonNull(value, "value");
        String type = Objects.requireNonNullElse(options.getContentType(), "text/plain");
        return put(key, Buffer.buffer(value), new WriteOptions(options).setContentType(type));
    }

    @Override
    public Transaction put(String key, Buffer value, WriteOptions options) {
        return addWrite(OperationJson.write("put", key, value, options), options);
    }

    @Override
    public Transaction delete(String key) {
        WriteOptions none = new WriteOptions();
        return addWrite(OperationJson.write("delete", key, none), none);
    }

    @Override
    public Transaction increment(String key, long delta, WriteOptions options) {
        return addWrite(OperationJson.write("increment", key, options).put("by", delta), options);
    }

    private Transaction addWrite(JsonObject write, WriteOptions options) {
        requireAvailable(options);
        String rule = "belongs to the whole transaction. Pass it to commit";
        OptionsCheck.require(options.getTimeout() == null, "timeout", rule);
        OptionsCheck.require(options.getIdempotencyKey() == null, "idempotencyKey", rule);
        return add(operations, OperationJson.withoutNulls(write));
    }

    private static void requireAvailable(WriteOptions options) {
        String rule = "is not available in a transaction";
        OptionsCheck.require(options.getIfMatch() == null, "ifMatch", rule + ". Call the method ifMatch");
        OptionsCheck.require(options.getIfNoneMatch() == null, "ifNoneMatch", rule + ". Call the method ifAbsent");
        OptionsCheck.require(options.getSession() == null, "session", rule);
        OptionsCheck.require(!options.isAcksAll(), "acksAll", rule);
    }

    @Override
    public Future<TransactionResult> commit(WriteOptions options) {
        return commit(client, options);
    }

    /** @param caller the view of the client through which this commit can be cancelled */
    Future<TransactionResult> commit(ClusterClient caller, WriteOptions options) {
        OptionsCheck.requireApplicable("commit", options);
        requireAvailable(options);
        TransactionCall call =
                new TransactionCall(List.copyOf(conditions), List.copyOf(operations), options.getIdempotencyKey());
        return call.isWrite()
                ? commits.run(caller, call, caller.dispatcher.deadline(options.getTimeout()))
                : caller.send(call, options.getTimeout());
    }
}
