package io.trivet.system.cluster;

import io.trivet.fixture.Waits;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Supplier;

/** The event loop that runs all test clients, so that they can share state without locks. */
public final class ClientEventLoop implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();

    public Vertx vertx() {
        return vertx;
    }

    public <T> Future<T> submit(Supplier<Future<T>> action) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(go -> {
            try {
                action.get().onComplete(promise);
            } catch (RuntimeException | AssertionError e) {
                promise.fail(e);
            }
        });
        return promise.future();
    }

    /** Runs a short task on the event loop and waits for its result. */
    public <T> T call(Supplier<T> lookup) {
        return Waits.await("a task on the event loop", TIMEOUT, submit(() -> Future.succeededFuture(lookup.get())));
    }

    @Override
    public void close() {
        Waits.await("stopping the clients", TIMEOUT, vertx.close());
    }
}
