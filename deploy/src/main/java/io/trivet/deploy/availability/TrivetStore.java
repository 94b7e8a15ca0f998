package io.trivet.deploy.availability;

import io.trivet.deploy.availability.Connections.NotSent;
import io.trivet.deploy.availability.LocalHttpClient.Request;
import io.trivet.deploy.availability.LocalHttpClient.Response;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.Map;

/** Trivet, by {@code /v1/kv}. */
record TrivetStore(LocalHttpClient http) implements CounterStore {
    /** What the strip leaves behind goes by itself. */
    private static final String TTL = "ttl=1h";

    private String path(String key) {
        return "/v1/kv/" + key + "?timeout=" + http.timeout().toMillis() + "ms";
    }

    @Override
    public Future<CounterStore.Counter> read(FaultTarget.EntryPoint entryPoint, String key) {
        return http.send(entryPoint, Request.get(path(key)))
                .recover(failure -> Future.failedFuture(new NoAnswerException(failure.toString())))
                .compose(TrivetStore::parseCounter);
    }

    static Future<CounterStore.Counter> parseCounter(Response response) {
        return switch (response.status()) {
            case 200 ->
                Future.succeededFuture(new CounterStore.Counter(
                        Long.parseLong(response.body().toString()),
                        Long.parseLong(response.version().orElse("0")),
                        response.etag().orElse("")));
            case 404 -> Future.succeededFuture(CounterStore.Counter.ABSENT);
            default -> Future.failedFuture(new NoAnswerException("status " + response.status()));
        };
    }

    @Override
    public Future<CounterStore.WriteOutcome> write(
            FaultTarget.EntryPoint entryPoint, String key, CounterStore.Counter current) {
        Map<String, String> condition =
                current.exists() ? Map.of("If-Match", current.token()) : Map.of("If-None-Match", "*");
        Buffer body = Buffer.buffer(Long.toString(current.value() + 1));
        return http.send(entryPoint, new Request(HttpMethod.PUT, path(key) + "&" + TTL, condition, body))
                .map(TrivetStore::outcome)
                .otherwise(failure -> failure instanceof NotSent
                        ? CounterStore.WriteOutcome.NOT_DONE
                        : CounterStore.WriteOutcome.UNKNOWN);
    }

    static CounterStore.WriteOutcome outcome(Response response) {
        return switch (response.status()) {
            case 200, 201 -> CounterStore.WriteOutcome.DONE;
            case 412 -> CounterStore.WriteOutcome.REJECTED;
            case 503 -> CounterStore.WriteOutcome.NOT_DONE;
            default -> CounterStore.WriteOutcome.UNKNOWN;
        };
    }
}
