package io.trivet.http.secure;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.trivet.core.limit.Limit;
import io.trivet.tls.HandshakeLimit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares processor time and memory among the unfinished TLS handshakes of one event loop.
 *
 * <p>Java's cryptography takes milliseconds and runs on separate threads. On the event loop, a flood of handshakes
 * would delay requests and heartbeats. BoringSSL signs on the event loop, but each handshake first waits here too.
 */
final class PendingHandshakes {
    private static final Logger LOG = LoggerFactory.getLogger(PendingHandshakes.class);
    private static final int MAX_REASON_LENGTH = 200;

    /** More than one, so that the threads have work while the event loop is busy. */
    private static final int STEPS_PER_THREAD = 4;

    private final HandshakeLimit<HttpsHandshake> memory;
    private final Duration timeout;
    private final int maxRunning;
    private final ThreadPoolExecutor threads;

    /** Holds at most one step of each open connection. */
    private final Deque<Step> waiting = new ArrayDeque<>();

    private final AtomicLong failures = new AtomicLong();
    private int running;

    private record Step(HttpsHandshake handshake, Runnable task) {}

    /** @param loops the number of event loops that divide half of the cores among them */
    PendingHandshakes(Limit bytes, Duration timeout, int loops) {
        int threadCount = Math.max(1, Runtime.getRuntime().availableProcessors() / 2 / loops);
        this.memory = new HandshakeLimit<>(bytes, HandshakeLimit.Weight.COST_TIMES_AGE);
        this.timeout = timeout;
        this.maxRunning = STEPS_PER_THREAD * threadCount;
        this.threads = new ThreadPoolExecutor(
                threadCount,
                threadCount,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(maxRunning),
                new DefaultThreadFactory("https-handshake", true));
        threads.allowCoreThreadTimeOut(true);
    }

    Duration timeout() {
        return timeout;
    }

    long failures() {
        return failures.get();
    }

    /** Later steps go before first steps, so that a burst of clients leaves few handshakes half done. */
    void submit(HttpsHandshake handshake, Runnable task) {
        if (handshake.hasStarted()) {
            waiting.addFirst(new Step(handshake, task));
        } else {
            waiting.addLast(new Step(handshake, task));
        }
        runWaiting();
    }

    private void runWaiting() {
        while (running < maxRunning && !waiting.isEmpty()) {
            Step step = waiting.remove();
            running++;
            // The task reports its own failure to the connection.
            CompletableFuture.runAsync(step.task, threads)
                    .whenCompleteAsync(
                            (done, reported) -> {
                                running--;
                                runWaiting();
                                step.handshake.onStepDone();
                            },
                            step.handshake.eventLoop());
        }
    }

    /** Each handshake counts as its own sender, because all clients of a proxy share its address. */
    void resize(HttpsHandshake handshake, long bytes) {
        memory.update(handshake, handshake, bytes)
                .forEach(evicted -> evicted.abort("too many handshakes are unfinished"));
    }

    void remove(HttpsHandshake handshake) {
        waiting.removeIf(step -> step.handshake == handshake);
        memory.remove(handshake);
    }

    void recordFailure(String client, String reason) {
        failures.incrementAndGet();
        // The reason can quote the client's input.
        String printable = reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH))
                .replaceAll("\\P{Print}", "?");
        LOG.warn("the TLS handshake of HTTP client {} failed: {}", client, printable);
    }
}
