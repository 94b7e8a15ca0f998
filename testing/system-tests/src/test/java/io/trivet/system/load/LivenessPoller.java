package io.trivet.system.load;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Polls liveness and memory of nodes. It has its own event loop, so that the test's load does not delay it. */
public final class LivenessPoller implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long EVERY_MILLIS = 500;

    private final ClientEventLoop loop = new ClientEventLoop();
    private final TestHttpClient http = new TestHttpClient(loop.vertx(), 32, TIMEOUT_MILLIS);
    private final MeasuredTimes live = new MeasuredTimes();
    private final AtomicLong heap = new AtomicLong();
    private final AtomicLong retained = new AtomicLong();
    private final AtomicLong budget = new AtomicLong();
    private final long timer;

    public LivenessPoller(List<NodeUnderTest> nodes) {
        timer = loop.vertx().setPeriodic(1, EVERY_MILLIS, tick -> nodes.forEach(this::poll));
    }

    private void poll(NodeUnderTest node) {
        long startNanos = System.nanoTime();
        http.send(node, TestHttpClient.Request.get("/health/live"))
                .map(TestHttpClient.Answer::status)
                .otherwise(MeasuredTimes.NO_ANSWER)
                .onSuccess(status -> live.add(status, (System.nanoTime() - startNanos) / 1_000_000));
        // A failure only loses one sample.
        http.send(node, TestHttpClient.Request.get("/metrics")).onSuccess(metrics -> {
            heap.accumulateAndGet(sum(metrics.content(), "jvm_memory_used_bytes{area=\"heap\""), Math::max);
            retained.accumulateAndGet(
                    sum(metrics.content(), "jvm_memory_used_after_last_gc_bytes{area=\"heap\",id=\"Tenured"),
                    Math::max);
            budget.accumulateAndGet(sum(metrics.content(), "trivet_limit_used{limit=\"memory\""), Math::max);
        });
    }

    public static long sum(String metrics, String name) {
        return (long) metrics.lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    public void assertAlwaysLive() {
        live.assertOnly(200);
        assertTrue(live.count(200) > 0, "liveness was polled");
    }

    @Override
    public String toString() {
        return "/health/live: %s; highest heap %d MiB, after a full collection %d MiB, budget %d MiB"
                .formatted(live, heap.get() >> 20, retained.get() >> 20, budget.get() >> 20);
    }

    @Override
    public void close() {
        // Otherwise the timer can fire after the HTTP client has closed.
        loop.vertx().cancelTimer(timer);
        loop.close();
    }
}
