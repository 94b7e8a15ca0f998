package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test has its own server, because its delayed reads outlive it. */
class HistoryTimeoutTest {
    private final HttpTestServer server = new HttpTestServer().withAllWorkersUp();

    @AfterEach
    void close() {
        server.close();
    }

    /** Each read fits into the timeout, but the two reads of the rules and of the sites' plan together do not. */
    @ParameterizedTest
    @CsvSource({"GET, history/a?", "GET, undo?key=a&", "GET, undo?prefix=a&to=1h&", "PUT, history-rules?prefix=b&"})
    void theStepsOfAHistoryRequestShareOneTimeout(String method, String target) {
        server.put("/v1/history-rules?prefix=a", "").is(200);
        server.workers.gate = operation -> server.vertx.timer(60);
        RawHttpResponse response = server.call(method, "/v1/" + target + "timeout=100ms", "");
        assertEquals("not-done", response.is(503).json().getString("outcome"));
    }

    /** A plan reads 16 keys at a time, so it can start only two such groups. */
    @Test
    void aPlanStopsReadingAtItsTimeout() {
        server.put("/v1/history-rules?prefix=a", "").is(200);
        IntStream.range(0, 48).forEach(i -> server.put("/v1/kv/a" + i, "1").is(201));
        Set<Bytes> read = ConcurrentHashMap.newKeySet();
        server.workers.gate = operation -> {
            if (!operation.key().startsWith(Bytes.utf8("a"))) {
                return Future.succeededFuture();
            }
            read.add(operation.key());
            return server.vertx.timer(120);
        };
        server.get("/v1/undo?prefix=a&to=1h&timeout=200ms").is(503);
        assertTrue(read.size() <= 32, read::toString);
    }
}
