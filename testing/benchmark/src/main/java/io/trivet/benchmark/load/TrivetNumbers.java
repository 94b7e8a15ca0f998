package io.trivet.benchmark.load;

import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.support.LocalHttpClient;
import io.trivet.support.LocalHttpClient.Response;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Changes or reads several numbers with one transaction. An increment needs no transaction. */
public record TrivetNumbers(LocalHttpClient http) implements TransferLoad.NumberStore {
    private static final int UNAVAILABLE = 503;

    /** Returns the operations of a transaction that adds each amount to its key. */
    public static Stream<JsonObject> increments(Map<String, Long> amounts) {
        return amounts.entrySet().stream()
                .map(each -> JsonObject.of("op", "increment", "key", each.getKey(), "by", each.getValue()));
    }

    private static Future<Verdict> verdict(Future<Response> write) {
        return write.map(response -> response.isOk()
                        ? Verdict.APPLIED
                        : response.status() == UNAVAILABLE ? Verdict.REJECTED : Verdict.UNKNOWN)
                .otherwise(Verdict.UNKNOWN);
    }

    @Override
    public Future<Verdict> add(int port, Map<String, Long> amounts) {
        return verdict(send(port, increments(amounts).map(increment -> increment.put("min", 0))));
    }

    @Override
    public Future<Verdict> increment(int port, String key) {
        return verdict(http.post(port, "/v1/kv/" + key + "?increment=1", Buffer.buffer()));
    }

    @Override
    public Future<Long> sum(int port, List<String> keys) {
        return send(port, keys.stream().map(key -> JsonObject.of("op", "get", "key", key)))
                .compose(response -> response.isOk()
                        ? Future.succeededFuture(sum(response.json().getJsonArray("results")))
                        : Future.failedFuture("status " + response.status()));
    }

    private static long sum(JsonArray results) {
        return results.stream()
                .map(result -> ((JsonObject) result).getJsonObject("value", JsonObject.of("text", "0")))
                .mapToLong(value -> Long.parseLong(value.getString("text")))
                .sum();
    }

    private Future<Response> send(int port, Stream<JsonObject> operations) {
        JsonObject request = JsonObject.of("operations", new JsonArray(operations.toList()));
        return http.post(port, "/v1/txn", request.toBuffer());
    }
}
