package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.support.LocalHttpClient;
import io.trivet.support.LocalHttpClient.Request;
import io.trivet.support.LocalHttpClient.Response;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.Map;

/** Accesses counters through Trivet's {@code /v1/kv} API. */
record TrivetStore(LocalHttpClient http) implements CounterStore {
    /** Lets the demo's keys expire, so that they do not stay in the user's cluster. */
    static final String TTL = "1h";

    private String path(String key) {
        return "/v1/kv/" + key + "?timeout=" + http.timeout().toMillis() + "ms";
    }

    @Override
    public Future<Counter> read(EntryPoint entryPoint, String key) {
        return http.get(entryPoint.port(), path(key))
                .recover(failure -> Future.failedFuture(new NoAnswerException(failure.toString())))
                .compose(TrivetStore::parseCounter);
    }

    static Future<Counter> parseCounter(Response response) {
        return switch (response.status()) {
            case 200 ->
                Future.succeededFuture(new Counter(
                        Long.parseLong(response.text()),
                        Long.parseLong(response.version().orElse("0")),
                        response.etag().orElse("")));
            case 404 -> Future.succeededFuture(Counter.ABSENT);
            default -> Future.failedFuture(new NoAnswerException("status " + response.status()));
        };
    }

    @Override
    public Future<WriteOutcome> write(EntryPoint entryPoint, String key, Counter current) {
        Map<String, String> condition =
                current.exists() ? Map.of("If-Match", current.token()) : Map.of("If-None-Match", "*");
        Buffer body = Buffer.buffer(Long.toString(current.value() + 1));
        Request put = new Request(HttpMethod.PUT, path(key) + "&ttl=" + TTL, condition, body);
        return http.send(entryPoint.port(), put).map(TrivetStore::outcome).otherwise(WriteOutcome::of);
    }

    static WriteOutcome outcome(Response response) {
        return switch (response.status()) {
            case 200, 201 -> WriteOutcome.DONE;
            case 412 -> WriteOutcome.REJECTED;
            case 503 -> WriteOutcome.NOT_DONE;
            default -> WriteOutcome.UNKNOWN;
        };
    }
}
