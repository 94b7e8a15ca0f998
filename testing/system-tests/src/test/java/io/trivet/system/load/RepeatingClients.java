package io.trivet.system.load;

import io.trivet.fixture.Waits;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs the clients of one load. Each client repeats an asynchronous step, and ends at its first failure. */
public final class RepeatingClients {
    private final Vertx vertx;
    private final String name;
    private final Duration stopTimeout;
    private final List<Future<Void>> ends = new CopyOnWriteArrayList<>();
    private volatile boolean stopping;

    public RepeatingClients(Vertx vertx, String name, Duration stopTimeout) {
        this.vertx = vertx;
        this.name = name;
        this.stopTimeout = stopTimeout;
    }

    /** Starts a client that pauses after each step. Call this on the clients' event loop. */
    public void start(long pauseMillis, Supplier<Future<?>> step) {
        startWhile(() -> true, pauseMillis, step);
    }

    /** Like {@link #start}, but the client also ends when the condition is false before a step. */
    void startWhile(BooleanSupplier condition, long pauseMillis, Supplier<Future<?>> step) {
        Promise<Void> end = Promise.promise();
        ends.add(end.future());
        repeat(condition, pauseMillis, step, end);
    }

    private void repeat(BooleanSupplier condition, long pauseMillis, Supplier<Future<?>> step, Promise<Void> end) {
        if (stopping || !condition.getAsBoolean()) {
            end.complete();
            return;
        }
        step.get().onFailure(end::tryFail).onSuccess(done -> {
            if (pauseMillis == 0) {
                repeat(condition, pauseMillis, step, end);
            } else {
                vertx.setTimer(pauseMillis, timer -> repeat(condition, pauseMillis, step, end));
            }
        });
    }

    /** Fails if a step of any client has failed. */
    public void check() {
        ends.stream().filter(Future::failed).forEach(end -> Waits.await(name, stopTimeout, end));
    }

    /** Waits for the steps in flight, and passes on any client's failure. You can start new clients afterwards. */
    public void stop() {
        stopping = true;
        Waits.await("stopping " + name, stopTimeout, Future.join(List.copyOf(ends)));
        stopping = false;
    }
}
