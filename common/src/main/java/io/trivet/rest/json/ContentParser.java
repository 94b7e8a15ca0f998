package io.trivet.rest.json;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.function.Function;

/**
 * Parses long content on a thread of its own, so that the event loop stays responsive. There is only one such thread:
 * content takes twice its size while it is parsed, and the memory budget counts it once.
 */
public final class ContentParser {
    private static final int SHORT = 32 << 10;

    private final WorkerExecutor thread;

    public ContentParser(Vertx vertx) {
        this.thread = vertx.createSharedWorkerExecutor("trivet-json", 1);
    }

    public <T> Future<T> parse(byte[] content, Function<byte[], T> parser) {
        return content.length <= SHORT
                ? Future.succeededFuture(content).map(parser)
                : thread.executeBlocking(() -> parser.apply(content), false);
    }
}
