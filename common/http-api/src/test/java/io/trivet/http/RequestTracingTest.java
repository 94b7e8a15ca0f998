package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.fixture.Waits;
import io.trivet.http.backend.FinishedRequest;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.trace.RequestTracer;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RequestTracingTest {
    private static final String TRACE = "a".repeat(32);
    private static final String PARENT = "b".repeat(16);
    private static final String SAMPLED = "traceparent: 00-" + TRACE + "-" + PARENT + "-01";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final HttpTestServer server =
            new HttpTestServer(TestSettings.with(new HttpApiSettings.Capacity(1, 16 << 20, 100)));
    private final Vertx vertx = Vertx.vertx();
    private final RequestTracer tracer =
            new RequestTracer(vertx, Duration.ofNanos(1), () -> Optional.of(FakeAdminCluster.MAP));
    private final Logger logger = (Logger) LoggerFactory.getLogger(RequestTracer.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private OtlpReceiver collector;

    @BeforeEach
    void start() throws IOException {
        collector = new OtlpReceiver();
        server.backend.onFinished = tracer;
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(log);
        server.close();
        Waits.await(tracer.stop());
        Waits.await(vertx.close());
        collector.close();
        System.getProperties().keySet().removeIf(name -> name.toString().startsWith("otel."));
    }

    @Test
    void aTraceShowsAFailover() {
        export();
        ignoreFirstAttempt();

        server.put("/v1/kv/plum?timeout=30s", "secret", SAMPLED);

        Span request = awaitSpan("PUT /v1/kv/{key}");
        assertEquals(TRACE, HexFormat.of().formatHex(request.getTraceId().toByteArray()));
        assertEquals(PARENT, HexFormat.of().formatHex(request.getParentSpanId().toByteArray()));
        assertEquals("plum", text(request.getAttributesList(), "trivet.key"));
        assertEquals(List.of("attempt no_response", "failover served"), phasesOf(request));
        assertEquals(
                Status.StatusCode.STATUS_CODE_ERROR,
                awaitSpan("attempt").getStatus().getCode());
        assertTrue(request.getStartTimeUnixNano() <= awaitSpan("attempt").getStartTimeUnixNano());
        assertTrue(awaitSpan("failover").getEndTimeUnixNano() <= request.getEndTimeUnixNano());
        List<KeyValue> resource = collector.received.get(0).getResource().getAttributesList();
        assertEquals("trivet", text(resource, "service.name"));
        assertEquals("c1", text(resource, "service.instance.id"));
        assertFalse(collector.received.toString().contains("secret"));
        assertEquals(1, server.metric("http.fast"));
    }

    @Test
    void aTraceShowsTheWaitInTheQueue() {
        export();
        Promise<Void> open = Promise.promise();
        server.workers.gate = operation -> open.future();
        try (RawHttpClient first = server.connect();
                RawHttpClient second = server.connect()) {
            first.send(HttpTestServer.request("GET", "/v1/kv/a?timeout=30s", new byte[0]));
            Waits.within(LIMIT).until(() -> server.running() == 1);
            second.send(HttpTestServer.request("GET", "/kv/b?timeout=30s", new byte[0]));
            Waits.within(LIMIT).until(() -> server.metric("http.requests.waiting") == 1);
            server.run(open::complete);

            assertEquals(List.of("queue", "attempt served"), phasesOf(awaitSpan("GET /kv/{key}")));
        }
    }

    @Test
    void transactionsAndBatchesShowALimitedNumberOfAttempts() {
        export();

        server.call("POST", "/v1/txn?timeout=30s", increments(2));
        server.call("POST", "/v1/batch?timeout=30s", increments(100));

        assertTrue(phasesOf(awaitSpan("POST /v1/txn")).contains("attempt served"));
        assertEquals(32, phasesOf(awaitSpan("POST /v1/batch")).size());
    }

    @Test
    void healthChecksAndUnsampledRequestsHaveNoSpans() {
        export();

        server.get("/health/ready", SAMPLED);
        server.get("/v1/kv/a", SAMPLED.replace("-01", "-00"));
        server.delete("/v1/kv/a", "traceparent: malformed");

        assertTrue(awaitSpan("DELETE /v1/kv/{key}").getParentSpanId().isEmpty());
        assertEquals(2, collector.spans().size());
    }

    @Test
    void requestsGoOnWhileTheCollectorHangsAndTheQueueIsFull() {
        System.setProperty("otel.bsp.max.queue.size", "4");
        System.setProperty("otel.bsp.max.export.batch.size", "4");
        System.setProperty("otel.bsp.export.timeout", "1h");
        System.setProperty("otel.exporter.otlp.timeout", "1h");
        collector.responds = false;
        export();
        server.get("/v1/kv/a");
        awaitSpan("attempt");

        IntStream.range(0, 50)
                .forEach(i -> assertEquals(404, server.get("/v1/kv/a").status()));

        assertEquals(1, collector.received.size());
    }

    @Test
    void anUnsupportedProtocolOnlyTurnsTracingOff() {
        System.setProperty("otel.exporter.otlp.protocol", "grpc");
        export();

        assertTrue(log.list.get(0).getMessage().startsWith("Tracing is off"));
        assertEquals(404, server.get("/v1/kv/a").status());
    }

    @Test
    void theLogExplainsASlowRequestButSkipsDeliberateWaits() {
        server.get("/v1/kv/absent?wait=10ms");
        server.get("/v1/count");
        ignoreFirstAttempt();

        server.put("/v1/kv/a%22b?timeout=30s", "secret", SAMPLED);

        Waits.within(LIMIT).until(() -> !log.list.isEmpty());
        assertEquals("Slow request: PUT /v1/kv/{key}", log.list.get(0).getFormattedMessage());
        Map<String, String> line = log.list.get(0).getKeyValuePairs().stream()
                .collect(Collectors.toMap(pair -> pair.key, pair -> pair.value.toString()));
        assertEquals("\"a\\\"b\"", line.get("key"));
        assertEquals(TRACE, line.get("trace_id"));
        String phases = line.get("phases");
        assertTrue(phases.matches(".*attempt \\d+ ms at w\\d: no_response.*"), phases);
        assertTrue(phases.matches(".*failover \\d+ ms at " + line.get("leader") + ": served.*"), phases);
        assertFalse(line.toString().contains("secret"));
    }

    @Test
    void theLogHasFiveLinesInTenSeconds() {
        IntStream.range(0, 20).forEach(second -> finish(second, 1));

        assertEquals(10, log.list.size());
    }

    @Test
    void aRequestThatIsTwiceAsSlowPassesTheLimitAndCountsTheSuppressedLines() {
        IntStream.of(10, 10, 10, 10, 10, 15, 19, 20, 39, 40).forEach(micros -> finish(0, micros));

        List<Object> suppressed = log.list.stream()
                .flatMap(line -> line.getKeyValuePairs().stream())
                .filter(pair -> pair.key.equals("suppressed"))
                .map(pair -> pair.value)
                .toList();
        assertEquals(List.of(0L, 0L, 0L, 0L, 0L, 2L, 1L), suppressed);
    }

    private void finish(int second, long micros) {
        long now = Duration.ofSeconds(second).toNanos();
        FinishedRequest.Timing timing = new FinishedRequest.Timing(
                "GET", MultiMap.caseInsensitiveMultiMap(), now, now, new RequestTimeline(() -> now));
        tracer.accept(new FinishedRequest("/kv", true, false, 200, "", "", List.of(), 0, 0, micros, timing));
    }

    /** A test cannot set variables, but the SDK also reads system properties. */
    private void export() {
        System.setProperty("otel.exporter.otlp.endpoint", collector.url());
        System.setProperty("otel.bsp.schedule.delay", "10");
        Waits.await(tracer.start("c1", Map.of("OTEL_TRACES_EXPORTER", "otlp")));
    }

    private void ignoreFirstAttempt() {
        AtomicInteger attempts = new AtomicInteger();
        server.workers.gate =
                operation -> attempts.incrementAndGet() == 1 ? Promise.promise().future() : Future.succeededFuture();
    }

    private static String increments(int count) {
        return IntStream.range(0, count)
                .mapToObj("{\"op\": \"increment\", \"key\": \"k%d\"}"::formatted)
                .collect(Collectors.joining(",", "{\"operations\": [", "]}"));
    }

    /** The span of a request arrives after those of its phases. */
    private Span awaitSpan(String name) {
        return Waits.within(LIMIT)
                .until(
                        () -> collector.spans().stream()
                                .filter(span -> span.getName().equals(name))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private List<String> phasesOf(Span request) {
        return collector.spans().stream()
                .filter(span -> span.getParentSpanId().equals(request.getSpanId()))
                .map(span -> (span.getName() + " " + text(span.getAttributesList(), "trivet.outcome")).strip())
                .toList();
    }

    private static String text(List<KeyValue> attributes, String name) {
        return attributes.stream()
                .filter(attribute -> attribute.getKey().equals(name))
                .map(attribute -> attribute.getValue().getStringValue())
                .collect(Collectors.joining());
    }
}
