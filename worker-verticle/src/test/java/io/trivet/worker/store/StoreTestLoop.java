package io.trivet.worker.store;

import io.trivet.core.Scheduler;
import io.trivet.scheduler.VertxScheduler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** An event loop, with helpers that block the test thread until a result arrives. */
final class StoreTestLoop implements AutoCloseable {
    private static final long LIMIT_SECONDS = 30;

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

    static <T> T await(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new AssertionError(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError("not completed within " + LIMIT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Polls the condition on the event loop until it holds. */
    static void eventually(StoreTestLoop loop, Supplier<Future<Boolean>> condition) {
        long begun = System.nanoTime();
        while (!loop.get(condition)) {
            if (System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(LIMIT_SECONDS)) {
                throw new AssertionError("the condition never became true");
            }
        }
    }

    @Override
    public void close() {
        await(vertx.close());
    }
}
