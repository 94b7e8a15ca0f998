package io.trivet.core;

import io.vertx.core.Future;
import io.vertx.core.Promise;

/** Time as the host has it. Nothing that safety depends on reads it. */
public interface Scheduler {
    /** Milliseconds of a clock that never goes back. */
    long nowMillis();

    /** Milliseconds since 1970, as far as this machine knows: for expiry, for ids, and to tell users. */
    long wallClockMillis();

    Cancellable schedule(long millis, Runnable task);

    /** Completes after that time. */
    default Future<Void> delay(long millis) {
        Promise<Void> elapsed = Promise.promise();
        schedule(millis, elapsed::complete);
        return elapsed.future();
    }

    /** When this turn of the event loop is over: what gathers until then travels together. */
    void runAtEndOfTurn(Runnable task);

    /** A task that can still be called off. */
    @FunctionalInterface
    interface Cancellable {
        void cancel();
    }
}
