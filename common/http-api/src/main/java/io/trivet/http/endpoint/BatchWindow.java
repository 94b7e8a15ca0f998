package io.trivet.http.endpoint;

import io.trivet.core.routing.GatewaySettings;
import io.vertx.core.Future;
import java.util.function.Supplier;

/**
 * The number of operations that the batches of one event loop may run together. On a fast cluster it covers a whole
 * batch, which then reaches each leader in one message. It shrinks before the gateway would mistake the load for a
 * failure.
 */
final class BatchWindow {
    private static final int MAX_OPERATIONS = 1_024;

    /** Half of the time after which a gateway asks for a failover at the latest. */
    static final long FAST_MILLIS = GatewaySettings.Attempts.DEFAULTS.maxMillis() / 2;

    /** A round of operations changes the window by at most half of its size. */
    private static final double STEP = 0.5;

    private double operations;
    private int batches;

    /** Counts a batch while it runs. */
    <T> Future<T> share(Supplier<Future<T>> batch) {
        batches++;
        return Future.succeededFuture().compose(now -> batch.get()).andThen(done -> batches--);
    }

    int operationsPerBatch() {
        return (int) operations / Math.max(1, batches);
    }

    void record(boolean servedFast) {
        operations = Math.max(0, Math.min(MAX_OPERATIONS, operations + (servedFast ? STEP : -STEP)));
    }
}
