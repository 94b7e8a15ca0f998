package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.support.LocalHttpClient;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Reads each counter with a list. A list needs the leaders of all partitions, so it notices every failover. */
record ListStore(LocalHttpClient http) implements CounterStore {
    @Override
    public Future<Counter> read(EntryPoint entryPoint, String key) {
        String path = "/v1/kv?limit=1&values=true&prefix=" + key + "&timeout="
                + http.timeout().toMillis() + "ms";
        return http.getJson(entryPoint.port(), path)
                .recover(failure -> Future.failedFuture(new NoAnswerException(failure.toString())))
                .map(page -> page.getJsonArray("keys").stream()
                        .map(JsonObject.class::cast)
                        .filter(item -> item.getString("key").equals(key))
                        .map(item -> new Counter(
                                Long.parseLong(item.getJsonObject("value").getString("text")),
                                item.getLong("version"),
                                item.getString("etag")))
                        .findAny()
                        .orElse(Counter.ABSENT));
    }

    @Override
    public Future<WriteOutcome> write(EntryPoint entryPoint, String key, Counter current) {
        return new TrivetStore(http).write(entryPoint, key, current);
    }
}
