package io.trivet.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.trivet.fixture.GeneratedFile;
import io.trivet.fixture.Waits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The one real cluster of the quick tests: two processes, Hazelcast and PostgreSQL. */
class SmokeTest extends VertxRunFixture {
    private final StringBuffer exported = new StringBuffer();
    private HttpServer collector;

    @BeforeEach
    void startCollector() throws IOException {
        collector = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        collector.createContext("/v1/traces", exchange -> {
            exported.append(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        collector.start();
    }

    @AfterEach
    void stopCollector() {
        collector.stop(0);
    }

    /** Only the controller exports traces. The worker lists the classes that it loads. */
    @Override
    Map<String, String> environmentOf(String node) {
        String url = "http://127.0.0.1:" + collector.getAddress().getPort();
        return node.equals("c1")
                ? Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", url, "OTEL_BSP_SCHEDULE_DELAY", "100")
                : Map.of("JDK_JAVA_OPTIONS", "-Xlog:class+load:file=" + directory.resolve("classes.log"));
    }

    @Test
    void servesKeysAndTheDocumentedMetrics() throws Exception {
        startBoth();
        awaitReady(0);
        awaitReady(1);

        HttpRequest.Builder put = key(1).PUT(HttpRequest.BodyPublishers.ofString("ripe"));
        assertEquals(201, client.send(put.build(), BodyHandlers.ofString()).statusCode());
        assertEquals(
                "ripe", client.send(key(0).build(), BodyHandlers.ofString()).body());
        HttpRequest transaction = key(0).uri(key(0).build().uri().resolve("/v1/txn"))
                .POST(HttpRequest.BodyPublishers.ofString("""
                        {"operations": [{"op": "increment", "key": "a"}, {"op": "increment", "key": "b"}]}"""))
                .build();
        assertEquals(200, client.send(transaction, BodyHandlers.ofString()).statusCode());
        Waits.within(LIMIT).until(() -> exported.toString().contains("POST /v1/txn"));
        GeneratedFile.assertPageUpToDate("metrics.md", MetricsTable.markdown(metrics(0), metrics(1)));
        awaitWorkerMetric("trivet_store_up{node=\"w1\"} 1.0");
        postgres.stopImmediately();
        awaitWorkerMetric("trivet_store_up{node=\"w1\"} 0.0");

        for (Process process : processes) {
            process.destroy();
            assertTrue(process.waitFor(30, TimeUnit.SECONDS), "exits on SIGTERM");
        }
        assertTrue(log("w1").matches("(?s).*\"key\":\"plum\",\"status\":201.*\"audit\":\"stop\".*"), this::logs);
        assertTrue(log("classes").contains("RequestTracer"));
        assertFalse(log("classes").contains(" io.opentelemetry."));
    }
}
