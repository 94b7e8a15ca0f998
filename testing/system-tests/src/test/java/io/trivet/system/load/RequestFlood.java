package io.trivet.system.load;

import io.trivet.fixture.Waits;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.trivet.system.support.ProgressLog;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Overloads the cluster and checks that the requests it accepts still succeed. Requests are sent at a fixed rate and
 * are never retried.
 *
 * <p>Rejections are not required here. A fast machine is still warming up while its capacity is measured, and may then
 * handle the whole flood.
 */
public final class RequestFlood {
    public static final int OVERLOAD_FACTOR = 10;
    public static final int CONNECTIONS_PER_NODE = 400;

    private static final int KEYS = 5_000;
    /** Further requests would only queue for a connection in the client, and time out there. */
    private static final int MAX_IN_FLIGHT = 8_000;

    private static final int BASELINE_CONCURRENCY = 64;
    private static final int BASELINE_REQUESTS = 4_000;
    private static final long FLOOD_MILLIS = 10_000;
    private static final long TICK_MILLIS = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** The share of accepted requests that may fail. */
    private static final int TOLERATED_PER_THOUSAND = 5;

    private static final int REFUSED = 503;
    private static final String VALUE = "x".repeat(100);

    private final ClientEventLoop loop;
    private final TestHttpClient http;
    private final NodeRotation ports;
    private final Map<String, Integer> answers = new TreeMap<>();
    private int sent;
    private int inFlight;

    public RequestFlood(ClientEventLoop loop, TestHttpClient http, NodeRotation ports) {
        this.loop = loop;
        this.http = http;
        this.ports = ports;
    }

    /** Returns the throughput without overload, in requests per second. */
    public double measureCapacity() {
        resetStatistics();
        long startNanos = System.nanoTime();
        loop.runJobs("measuring the capacity", TIMEOUT, BASELINE_REQUESTS, BASELINE_CONCURRENCY, i -> send());
        double seconds = ProgressLog.secondsSince(startNanos);
        assertAcceptedSucceeded(0);
        return BASELINE_REQUESTS / seconds;
    }

    /** Returns a summary for the log. */
    public String run(double perSecond) {
        resetStatistics();
        long startNanos = System.nanoTime();
        Waits.await("the flood", TIMEOUT, loop.submit(() -> sendAtRate(perSecond)));
        String summary = ProgressLog.rate(sent, startNanos) + "; responses " + answers;
        assertAcceptedSucceeded(TOLERATED_PER_THOUSAND);
        return summary;
    }

    private void resetStatistics() {
        loop.run(() -> {
            sent = 0;
            answers.clear();
        });
    }

    private Future<Void> sendAtRate(double perSecond) {
        Promise<Void> finished = Promise.promise();
        long startNanos = System.nanoTime();
        loop.vertx().setPeriodic(TICK_MILLIS, tick -> {
            long millis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
            if (millis >= FLOOD_MILLIS) {
                loop.vertx().cancelTimer(tick);
                await(finished);
                return;
            }
            while (sent < perSecond * millis / 1_000 && inFlight < MAX_IN_FLIGHT) {
                send();
            }
        });
        return finished.future();
    }

    private void await(Promise<Void> finished) {
        if (inFlight == 0) {
            finished.complete();
        } else {
            loop.vertx().setTimer(TICK_MILLIS, tick -> await(finished));
        }
    }

    private Future<?> send() {
        int number = sent++;
        String path = "/v1/kv/flood/" + number / 2 % KEYS;
        Request request = number % 2 == 0 ? new Request(HttpMethod.PUT, path, Map.of(), VALUE) : Request.get(path);
        inFlight++;
        return http.send(ports.at(number), request).transform((answer, failure) -> {
            inFlight--;
            String kind = failure != null ? failure.getClass().getSimpleName() : Integer.toString(answer.status());
            answers.merge(kind, 1, Integer::sum);
            return Future.succeededFuture();
        });
    }

    private void assertAcceptedSucceeded(int tolerated) {
        loop.run(() -> {
            int refused = answers.getOrDefault(Integer.toString(REFUSED), 0);
            // A read may overtake the first write of its key. Other loads check the values.
            int done = answers.getOrDefault("200", 0) + answers.getOrDefault("201", 0) + answers.getOrDefault("404", 0);
            int other = sent - refused - done;
            if (other * 1_000L > (long) tolerated * (sent - refused)) {
                throw new GuaranteeViolation(
                        "Too many accepted requests failed. Responses to %,d requests: %s.", sent, answers);
            }
        });
    }
}
