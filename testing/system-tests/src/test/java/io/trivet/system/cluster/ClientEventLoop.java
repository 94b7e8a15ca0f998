package io.trivet.system.cluster;

import io.trivet.fixture.Waits;
import io.trivet.system.support.ParallelJobs;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.IntFunction;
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

    /** Like {@link #call}, for a task without a result. */
    public void run(Runnable task) {
        call(() -> {
            task.run();
            return true;
        });
    }

    /** Runs jobs that are numbered from 0 on the event loop, and waits for them. Stops at the first failure. */
    public void runJobs(String what, Duration limit, int jobs, int concurrency, IntFunction<Future<?>> job) {
        Waits.await(what, limit, submit(() -> ParallelJobs.run(jobs, concurrency, job)));
    }

    @Override
    public void close() {
        Waits.await("stopping the clients", TIMEOUT, vertx.close());
    }
}
