package io.trivet.deploy.walk;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Polls liveness and memory of nodes. It has its own event loop, so that the test's load does not delay it. */
final class VitalSigns implements AutoCloseable {
    private static final int LIMIT_MILLIS = 5_000;
    private static final long EVERY_MILLIS = 500;

    private final Loop loop = new Loop();
    private final Http http = new Http(loop.vertx(), 32, LIMIT_MILLIS);
    private final CrowdAnswers live = new CrowdAnswers();
    private final AtomicLong heap = new AtomicLong();
    private final AtomicLong retained = new AtomicLong();
    private final AtomicLong budget = new AtomicLong();

    VitalSigns(List<Node> nodes) {
        loop.vertx().setPeriodic(1, EVERY_MILLIS, tick -> nodes.forEach(this::poll));
    }

    private void poll(Node node) {
        long begun = System.nanoTime();
        http.send(node, Http.Request.get("/health/live"))
                .map(Http.Answer::status)
                .otherwise(CrowdAnswers.NO_ANSWER)
                .onSuccess(status -> live.add(status, (System.nanoTime() - begun) / 1_000_000));
        // A failure only loses one sample.
        http.send(node, Http.Request.get("/metrics")).onSuccess(metrics -> {
            heap.accumulateAndGet(sum(metrics.content(), "jvm_memory_used_bytes{area=\"heap\""), Math::max);
            retained.accumulateAndGet(
                    sum(metrics.content(), "jvm_memory_used_after_last_gc_bytes{area=\"heap\",id=\"Tenured"),
                    Math::max);
            budget.accumulateAndGet(sum(metrics.content(), "trivet_memory_used_bytes"), Math::max);
        });
    }

    static long sum(String metrics, String name) {
        return (long) metrics.lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    void mustHaveBeenAlive() {
        live.mustBeAmong(200);
        assertTrue(live.count(200) > 0, "liveness was polled");
    }

    @Override
    public String toString() {
        return "/health/live: %s; highest heap %d MiB, after a full collection %d MiB, budget %d MiB"
                .formatted(live, heap.get() >> 20, retained.get() >> 20, budget.get() >> 20);
    }

    @Override
    public void close() {
        loop.close();
    }
}
