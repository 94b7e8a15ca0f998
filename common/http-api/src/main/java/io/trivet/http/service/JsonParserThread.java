package io.trivet.http.service;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.function.Function;

/**
 * Parses large bodies off the event loop. There is only one thread, because parsing doubles a body's memory and the
 * budget counts it once.
 */
public final class JsonParserThread {
    private static final int MAX_INLINE_BYTES = 32 << 10;

    private final WorkerExecutor thread;

    public JsonParserThread(Vertx vertx) {
        this.thread = vertx.createSharedWorkerExecutor("trivet-json", 1);
    }

    public <T> Future<T> parse(byte[] body, Function<byte[], T> parser) {
        return body.length <= MAX_INLINE_BYTES
                ? Future.succeededFuture(body).map(parser)
                : thread.executeBlocking(() -> parser.apply(body), false);
    }
}
