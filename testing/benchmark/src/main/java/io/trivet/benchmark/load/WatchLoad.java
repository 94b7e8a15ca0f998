package io.trivet.benchmark.load;

import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.tools.Base64Text;
import io.trivet.local.tools.Cancellation;
import io.trivet.support.BlockingWait;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.parsetools.RecordParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;

/** Measures the time from a put until the last watcher has seen it. A missed put ends the benchmark. */
public record WatchLoad(WatchStore store, Measurement measurement, int round, Cancellation cancellation)
        implements Load {
    private static final String PREFIX = "watched/";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE_BETWEEN_PUTS = Duration.ofMillis(20);

    /** Node numbers wrap around. */
    public interface WatchStore {
        Future<?> put(int node, String key, String value);

        /** Returns a paused stream of the changes, with their values. */
        Future<HttpClientResponse> watch(int node, String prefix);
    }

    @Override
    public LoadSample run(Duration duration) {
        String readyText = measurement.subject() == Measurement.Subject.ETCD ? "created" : "ready";
        List<HttpClientResponse> watchers = new ArrayList<>();
        try {
            for (int number = 0; number < measurement.connections(); number++) {
                HttpClientResponse watcher = await("opening a watch", store.watch(round + number, PREFIX));
                watchers.add(watcher);
                await("starting a watch", expect(watcher, readyText));
            }
            String value = measurement.data().initialValue();
            return repeat(duration, cancellation, node -> deliver(watchers, node, value));
        } finally {
            watchers.forEach(watcher -> watcher.request().connection().close());
        }
    }

    /** Returns the microseconds until the last watcher has seen the put. */
    private long deliver(List<HttpClientResponse> watchers, int node, String value) {
        String key = PREFIX + System.nanoTime();
        String text = measurement.subject() == Measurement.Subject.ETCD ? Base64Text.encoded(key) : key;
        Future<?> seen =
                Future.all(watchers.stream().map(each -> expect(each, text)).toList());
        Future<Long> seenNanos = seen.map(ignored -> System.nanoTime());
        long startNanos = System.nanoTime();
        await("a put", store.put(node, key, value));
        return (await("delivering a put to all watchers", seenNanos) - startNanos) / 1_000;
    }

    /** Repeats a delivery with pauses, each time at the next node. The delivery returns its microseconds. */
    static LoadSample repeat(Duration duration, Cancellation cancellation, IntToLongFunction deliverAtNode) {
        List<Long> micros = new ArrayList<>();
        long deadlineNanos = System.nanoTime() + duration.toNanos();
        do {
            cancellation.sleep(PAUSE_BETWEEN_PUTS);
            micros.add(deliverAtNode.applyAsLong(micros.size()));
        } while (System.nanoTime() < deadlineNanos);
        double secondsWithoutPauses = micros.stream().mapToLong(Long::longValue).sum() / 1e6;
        return new LoadSample(micros.size(), 0, secondsWithoutPauses, LatencyHistogram.of(micros), List.of());
    }

    private <T> T await(String activity, Future<T> future) {
        return BlockingWait.described(measurement + ": " + activity, TIMEOUT, future);
    }

    /** Reads whole lines, because a chunk can end within the text. */
    private static Future<Void> expect(HttpClientResponse watcher, String text) {
        Promise<Void> seen = Promise.promise();
        RecordParser lines = RecordParser.newDelimited("\n", line -> {
            if (line.toString().contains(text)) {
                seen.tryComplete();
            }
        });
        watcher.exceptionHandler(seen::tryFail).handler(lines).resume();
        return seen.future();
    }
}
