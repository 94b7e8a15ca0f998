package io.trivet.client.impl;

import io.trivet.api.KeyValue;
import io.trivet.api.TransactionResult;
import io.trivet.api.WriteResult;
import io.trivet.client.impl.key.OperationJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Implements {@link TransactionResult}. It decodes all results at once, so that a malformed response is retried. */
final class TransactionAnswer implements TransactionResult {
    private final boolean replayed;
    private final boolean committed;

    // In each map, the value null means that the result is unknown.
    private final Map<String, Optional<KeyValue>> reads = new HashMap<>();
    private final Map<String, WriteResult> writes = new HashMap<>();
    private final Map<String, Long> sums = new HashMap<>();
    private final Map<String, Boolean> deletions = new HashMap<>();

    private TransactionAnswer(List<JsonObject> operations, JsonObject response, boolean committed) {
        this.replayed = response.getBoolean("replayed");
        this.committed = committed;
        JsonArray results = response.getJsonArray("results");
        if (results.size() != operations.size()) {
            throw new IllegalArgumentException(results.size() + " results for " + operations.size() + " operations");
        }
        for (int i = 0; i < results.size(); i++) {
            String op = operations.get(i).getString("op");
            if (committed || op.equals("get")) {
                add(op, operations.get(i).getString("key"), results.getJsonObject(i));
            }
        }
    }

    static TransactionResult ofCommit(List<JsonObject> operations, JsonObject response) {
        return new TransactionAnswer(operations, response, true);
    }

    static TransactionResult ofDecline(List<JsonObject> operations, JsonObject problem) {
        return new TransactionAnswer(operations, problem, false);
    }

    private void add(String op, String key, JsonObject result) {
        switch (op) {
            case "get" -> reads.put(key, decode(result, OperationJson::read));
            case "delete", "revert" -> deletions.put(key, decode(result, OperationJson::existed));
            default -> writes.put(key, decode(result, OperationJson::written));
        }
        if (op.equals("increment")) {
            sums.put(key, decode(result, OperationJson::sum));
        }
    }

    private <T> T decode(JsonObject result, Function<JsonObject, T> decoder) {
        return replayed && !result.containsKey("status") ? null : decoder.apply(result);
    }

    /** Leaves out the values, which may be large or secret. */
    @Override
    public String toString() {
        return "TransactionResult[replayed=%s, reads=%s, writes=%s, deletions=%s]"
                .formatted(replayed, reads.keySet(), writes, deletions);
    }

    @Override
    public boolean replayed() {
        return replayed;
    }

    @Override
    public Optional<KeyValue> get(String key) {
        return known(reads, "get", key);
    }

    @Override
    public boolean hasWriteResult(String key) {
        return find(deletions.containsKey(key) ? deletions : writes, "write", key) != null;
    }

    @Override
    public WriteResult written(String key) {
        return known(writes, "put or increment", key);
    }

    @Override
    public long sum(String key) {
        return known(sums, "increment", key);
    }

    @Override
    public boolean deleted(String key) {
        return known(deletions, "delete", key);
    }

    private <T> T known(Map<String, T> results, String operation, String key) {
        T result = find(results, operation, key);
        if (result == null) {
            String outcome =
                    committed ? "The transaction was committed, so do not run it again." : "Nothing was changed.";
            throw new IllegalStateException("A retry has lost the result of the " + operation + " of '" + key + "'. "
                    + outcome + " Read the key instead.");
        }
        return result;
    }

    private static <T> T find(Map<String, ? extends T> results, String operation, String key) {
        if (!results.containsKey(key)) {
            throw new IllegalArgumentException("The transaction has run no " + operation + " of '" + key + "'.");
        }
        return results.get(key);
    }
}
