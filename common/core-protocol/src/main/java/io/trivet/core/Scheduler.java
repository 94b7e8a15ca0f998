package io.trivet.core;

import io.vertx.core.Future;
import io.vertx.core.Promise;

/** The clocks and timers of an event loop. The simulation replaces them, and no safety rule depends on them. */
public interface Scheduler {
    /** A generous bound on the difference between two wall clocks. A time further ahead comes from a wrong clock. */
    long MAX_CLOCK_SKEW_MILLIS = 60_000;

    /** Returns the time of a monotonic clock. */
    long nowMillis();

    /** Returns the time since 1970. Use it only for expiry, operation ids and timestamps that users see. */
    long wallClockMillis();

    Cancellable schedule(long millis, Runnable task);

    default Future<Void> delay(long millis) {
        Promise<Void> elapsed = Promise.promise();
        schedule(millis, elapsed::complete);
        return elapsed.future();
    }

    /** Runs the task after the current turn of the event loop, so that work from one turn can be batched. */
    void runAtEndOfTurn(Runnable task);

    @FunctionalInterface
    interface Cancellable {
        void cancel();
    }
}
