package io.trivet.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.GeneratedFile;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The one real cluster of the quick tests: two processes, Hazelcast and PostgreSQL. */
class SmokeTest extends VertxRunFixture {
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
        GeneratedFile.assertPageUpToDate("metrics.md", MetricsTable.markdown(metrics(0), metrics(1)));
        awaitWorkerMetric("trivet_store_up{node=\"w1\"} 1.0");
        postgres.stopImmediately();
        awaitWorkerMetric("trivet_store_up{node=\"w1\"} 0.0");

        for (Process process : processes) {
            process.destroy();
            assertTrue(process.waitFor(30, TimeUnit.SECONDS), "exits on SIGTERM");
        }
        assertTrue(log("w1").matches("(?s).*\"key\":\"plum\",\"status\":201.*\"audit\":\"stop\".*"), this::logs);
    }
}
