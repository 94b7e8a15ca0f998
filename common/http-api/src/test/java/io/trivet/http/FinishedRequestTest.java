package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.fixture.Waits;
import io.trivet.http.backend.FinishedRequest;
import io.trivet.http.backend.FinishedRequest.Key;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what the HTTP server reports for {@code trivet top}. */
final class FinishedRequestTest {
    private final HttpTestServer server = new HttpTestServer();
    private final Queue<FinishedRequest> finished = new ConcurrentLinkedQueue<>();

    FinishedRequestTest() {
        server.reset();
        server.backend.onFinished = finished::add;
    }

    @AfterEach
    void close() {
        server.close();
    }

    private FinishedRequest call(String method, String target, String body) {
        RawHttpResponse response = server.call(method, target, body);
        Waits.awaitThat(() -> !finished.isEmpty());
        assertEquals(body.length() + response.body().length, finished.element().bytes());
        assertEquals(body.length(), finished.element().requestBytes());
        return finished.remove();
    }

    @Test
    void allApisAndBothPathsReportTheirKey() {
        List<Key> key = List.of(new Key(Bytes.utf8("a"), false, 0));
        server.get("/v1/cluster").is(200);
        assertEquals(key, call("PUT", "/v1/kv/a", "123").keys());
        assertEquals(key, call("POST", "/v1/kv/a/increment", "").keys());
        for (String target : List.of("/v1/kv/a", "/kv/a", "/kv?key=a", "/api/kv/a", "/v1/kv/a?wait=1s")) {
            FinishedRequest request = call("GET", target, "");
            assertEquals(key, request.keys());
            assertEquals(target.contains("wait"), request.isLongPoll());
        }
        assertTrue(server.metric("http.fast") > 0);
        assertEquals(
                List.of(new Key(Bytes.utf8("a"), true, 0)),
                call("GET", "/v1/kv?prefix=a", "").keys());
    }

    @Test
    void aLongPrefixIsCutForLogsAndTraces() {
        FinishedRequest list = call("GET", "/v1/kv?prefix=" + "x".repeat(1_000), "");
        assertEquals("x".repeat(256) + "...", list.firstKey());
    }

    @Test
    void batchesAndTransactionsReportTheirLargeValues() {
        Key large = new Key(Bytes.utf8("a"), false, 100_000);
        assertEquals(
                List.of(large), call("PUT", "/v1/kv/a", "x".repeat(100_000)).keys());
        String gets = "{'operations':[{'op':'get','key':'a'},{'op':'get','key':'b'}]}".replace('\'', '"');
        for (String path : List.of("/v1/batch", "/v1/txn")) {
            assertEquals(
                    List.of(large, new Key(Bytes.utf8("b"), false, 0)),
                    call("POST", path, gets).keys());
        }
    }
}
