package io.trivet.benchmark.load;

import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.trivet.support.BlockingWait;
import io.trivet.support.LocalHttpClient.Response;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures the time from a put until the last client that waits for its folder has the new value. A missed put or a
 * failed request ends the benchmark.
 */
public final class WaitLoad implements Load {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int NOT_MODIFIED = 304;

    private final WaitStore store;
    private final Measurement measurement;
    private final Cancellation cancellation;
    private final Promise<Long> failure = Promise.promise();
    private volatile Change latest;

    /** Node numbers wrap around. */
    public interface WaitStore {
        Future<?> put(int node, String key, String value);

        /** Returns a snapshot, cut off after the first value or later. With an ETag, it first waits for a change. */
        Future<Response> poll(int node, String prefix, Optional<String> etag);
    }

    /** A put, and the number of waiters that still lack it. The last put of a run ends the waiters. */
    private record Change(String value, boolean isLast, AtomicInteger waiters, Promise<Long> seenNanos) {}

    public WaitLoad(WaitStore store, Measurement measurement, Cancellation cancellation) {
        this.store = store;
        this.measurement = measurement;
        this.cancellation = cancellation;
    }

    @Override
    public LoadSample run(Duration duration) {
        Response first = await("a snapshot", store.poll(0, measurement.data().prefix(), Optional.empty()));
        if (first.etag().isEmpty()) {
            throw new UserError(measurement + ": a snapshot has status " + first.status() + " and no ETag.");
        }
        latest = null;
        for (int number = 0; number < measurement.connections(); number++) {
            poll(number, first.etag(), null);
        }
        deliver(0, false); // This put is not measured, because the waiters are still connecting.
        LoadSample sample = WatchLoad.repeat(duration, cancellation, node -> deliver(node, false));
        deliver(0, true);
        return sample;
    }

    /** Returns the microseconds until the last waiter has the put. */
    private long deliver(int node, boolean isLast) {
        DataSet data = measurement.data();
        String value = (System.nanoTime() + data.initialValue()).substring(0, data.valueBytes());
        Change change = new Change(value, isLast, new AtomicInteger(measurement.connections()), Promise.promise());
        failure.future().onFailure(change.seenNanos()::tryFail);
        latest = change;
        long startNanos = System.nanoTime();
        await("a put", store.put(node, data.key(0), value));
        return (await("delivering a put to all waiters", change.seenNanos().future()) - startNanos) / 1_000;
    }

    private void poll(int node, Optional<String> etag, Change seen) {
        store.poll(node, measurement.data().prefix(), etag)
                .onFailure(failure::tryFail)
                .onSuccess(response -> {
                    Change change = latest;
                    if (response.status() == NOT_MODIFIED) {
                        poll(node, etag, seen);
                    } else if (change == seen || response.etag().equals(etag) || !contains(response, change.value())) {
                        failure.tryFail("a response with status " + response.status() + " lacks the put or a new ETag");
                    } else {
                        if (change.waiters().decrementAndGet() == 0) {
                            change.seenNanos().tryComplete(System.nanoTime());
                        }
                        if (!change.isLast()) {
                            poll(node, response.etag(), change);
                        }
                    }
                });
    }

    /** Does not parse the JSON, because the waiters share the CPU with the store. */
    private static boolean contains(Response response, String value) {
        return response.body().toString(StandardCharsets.ISO_8859_1).contains(value);
    }

    private <T> T await(String activity, Future<T> future) {
        return BlockingWait.described(measurement + ": " + activity, TIMEOUT, future);
    }
}
