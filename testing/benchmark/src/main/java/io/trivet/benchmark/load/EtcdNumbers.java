package io.trivet.benchmark.load;

import static io.trivet.benchmark.tools.Base64Text.decoded;
import static io.trivet.benchmark.tools.Base64Text.encoded;

import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.support.LocalHttpClient;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/**
 * Changes numbers by compare-and-swap, because etcd has no increment operation. One request reads all keys. A failed
 * transaction returns the current values, which saves a read before the retry.
 */
public record EtcdNumbers(LocalHttpClient http) implements TransferLoad.NumberStore {
    private static final Versioned ABSENT = new Versioned(0, "0");

    private record Versioned(long value, String revision) {
        static Versioned of(JsonObject range) {
            JsonArray found = range.getJsonArray("kvs", new JsonArray());
            if (found.isEmpty()) {
                return ABSENT;
            }
            JsonObject entry = found.getJsonObject(0);
            return new Versioned(Long.parseLong(decoded(entry.getString("value"))), entry.getString("mod_revision"));
        }
    }

    @Override
    public Future<Long> sum(int port, List<String> keys) {
        return read(port, keys)
                .map(all -> all.stream().mapToLong(Versioned::value).sum());
    }

    @Override
    public Future<Verdict> add(int port, Map<String, Long> amounts) {
        List<String> keys = List.copyOf(amounts.keySet());
        return read(port, keys)
                .compose(
                        current -> write(port, keys, amounts, current).otherwise(Verdict.UNKNOWN),
                        failure -> Future.succeededFuture(Verdict.REJECTED));
    }

    private Future<List<Versioned>> read(int port, List<String> keys) {
        return send(port, JsonObject.of("success", ranges(keys))).map(EtcdNumbers::values);
    }

    private Future<Verdict> write(int port, List<String> keys, Map<String, Long> amounts, List<Versioned> current) {
        JsonArray conditions = new JsonArray();
        JsonArray puts = new JsonArray();
        for (int i = 0; i < keys.size(); i++) {
            String key = encoded(keys.get(i));
            Versioned old = current.get(i);
            long sum = old.value + amounts.get(keys.get(i));
            if (sum < 0) {
                return Future.succeededFuture(Verdict.REJECTED);
            }
            String value = encoded(Long.toString(sum));
            conditions.add(JsonObject.of("key", key, "target", "MOD", "result", "EQUAL", "mod_revision", old.revision));
            puts.add(JsonObject.of("request_put", JsonObject.of("key", key, "value", value)));
        }
        return send(port, JsonObject.of("compare", conditions, "success", puts, "failure", ranges(keys)))
                .compose(result -> result.getBoolean("succeeded", false)
                        ? Future.succeededFuture(Verdict.APPLIED)
                        : write(port, keys, amounts, values(result)));
    }

    private Future<JsonObject> send(int port, JsonObject transaction) {
        return http.post(port, "/v3/kv/txn", transaction.toBuffer())
                .compose(response -> response.isOk()
                        ? Future.succeededFuture(response.json())
                        : Future.failedFuture("status " + response.status()));
    }

    private static JsonArray ranges(List<String> keys) {
        return new JsonArray(keys.stream()
                .map(key -> JsonObject.of("request_range", JsonObject.of("key", encoded(key))))
                .toList());
    }

    private static List<Versioned> values(JsonObject result) {
        return result.getJsonArray("responses").stream()
                .map(response -> Versioned.of(((JsonObject) response).getJsonObject("response_range")))
                .toList();
    }
}
