package io.trivet.worker.store;

import static io.trivet.fixture.Waits.await;

import io.trivet.core.Scheduler;
import io.trivet.fixture.Waits;
import io.trivet.scheduler.VertxScheduler;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Supplier;

/** An event loop, with helpers that block the test thread until a result arrives. */
final class StoreTestLoop implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final Scheduler scheduler =
            await(onLoop(() -> Future.succeededFuture(VertxScheduler.forCurrentEventLoop(vertx))));

    Vertx vertx() {
        return vertx;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    <T> Future<T> onLoop(Supplier<Future<T>> begin) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(turn -> begin.get().onComplete(promise));
        return promise.future();
    }

    <T> T get(Supplier<Future<T>> begin) {
        return await(onLoop(begin));
    }

    /** Waits for the future to fail, and returns the cause. */
    static StoreException failure(Future<?> future) {
        Future<Throwable> failed = future.transform(done ->
                done.succeeded() ? Future.failedFuture("expected a failure") : Future.succeededFuture(done.cause()));
        return (StoreException) await(failed);
    }

    /** Polls the condition on the event loop until it holds. */
    void awaitThat(Supplier<Future<Boolean>> condition) {
        Waits.within(Duration.ofSeconds(30)).until(() -> get(condition));
    }

    @Override
    public void close() {
        await(vertx.close());
    }
}
