package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.benchmark.load.TransferLoad;
import io.trivet.benchmark.load.TrivetNumbers;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.support.LocalHttpClient;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * Writes each counter in a transaction that also moves money between two of ten shared accounts. A node that freezes
 * in such a transaction blocks the clients of the other nodes.
 */
record TransferStore(LocalHttpClient http) implements CounterStore {
    @Override
    public Future<Counter> read(EntryPoint entryPoint, String key) {
        return new TrivetStore(http).read(entryPoint, key);
    }

    /** A client can read its own counter while the accounts are blocked, which would hide its wait. */
    @Override
    public boolean countsReads() {
        return false;
    }

    @Override
    public Future<WriteOutcome> write(EntryPoint entryPoint, String key, Counter current) {
        JsonObject value = JsonObject.of("text", Long.toString(current.value() + 1));
        JsonArray operations =
                JsonArray.of(JsonObject.of("op", "put", "key", key, "value", value, "ttl", TrivetStore.TTL));
        TrivetNumbers.increments(TransferLoad.randomTransfer(DataSet.FEW_ACCOUNTS))
                .forEach(increment -> operations.add(increment.put("ttl", TrivetStore.TTL)));
        JsonArray conditions = JsonArray.of(JsonObject.of("key", key, "version", current.version()));
        JsonObject request = JsonObject.of("conditions", conditions, "operations", operations);
        String path = "/v1/txn?timeout=" + http.timeout().toMillis() + "ms";
        return http.post(entryPoint.port(), path, request.toBuffer())
                .map(TrivetStore::outcome)
                .otherwise(WriteOutcome::of);
    }
}
