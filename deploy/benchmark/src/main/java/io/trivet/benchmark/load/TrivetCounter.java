package io.trivet.benchmark.load;

import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/** Trivet counts by itself. */
public record TrivetCounter(Http http) implements Counter {
    private static final String PATH = "/v1/kv/bench/hot";
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;

    @Override
    public Future<Verdict> increment(int port) {
        return http.post(port, PATH + "?increment=1", Buffer.buffer())
                .map(response -> response.isOk()
                        ? Verdict.APPLIED
                        : response.status() == UNAVAILABLE ? Verdict.REJECTED : Verdict.UNKNOWN)
                .otherwise(Verdict.UNKNOWN);
    }

    @Override
    public Future<Long> value(int port) {
        return http.get(port, PATH)
                .compose(response -> response.isOk() || response.status() == NOT_FOUND
                        ? Future.succeededFuture(response.isOk() ? Long.parseLong(response.text()) : 0L)
                        : Future.failedFuture("status " + response.status()));
    }
}
