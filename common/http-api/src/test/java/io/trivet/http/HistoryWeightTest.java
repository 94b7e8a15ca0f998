package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Bytes;
import io.trivet.fixture.Waits;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryWeightTest {
    private final HttpTestServer server = new HttpTestServer().withAllWorkersUp();

    @AfterEach
    void close() {
        server.close();
    }

    /** The values are so large that bytes limit both batches, however slow the machine is. */
    @Test
    void aBatchRunsFewerWritesAtATimeIfTheirKeysHaveHistories() {
        server.put("/v1/history-rules?prefix=kept/", "").is(200);

        assertEquals(32, mostParallelWrites("plain/"));
        assertEquals(16, mostParallelWrites("kept/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/batch?timeout=30s", "/v1/txn?timeout=30s"})
    void twoWritesWithHistoriesKeepNoSmallRequestWaiting(String target) {
        String deletes = """
                {"operations": [{"op": "delete", "key": "kept/1"}, {"op": "delete", "key": "kept/2"}]}""";
        try (HttpTestServer oneAtATime =
                        new HttpTestServer(TestSettings.with(new Capacity(1, 16 << 20, 100))).withAllWorkersUp();
                RawHttpClient writer = oneAtATime.connect()) {
            oneAtATime.put("/v1/history-rules?prefix=kept/", "").is(200);
            // The first request makes the gateway read the rules.
            oneAtATime.call("POST", target, deletes).is(200);
            Promise<Void> started = Promise.promise();
            oneAtATime.workers.gate = operation -> {
                if (!operation.key().startsWith(Bytes.utf8("kept/"))) {
                    return Future.succeededFuture();
                }
                started.tryComplete();
                return Promise.<Void>promise().future();
            };
            writer.send(
                    HttpTestServer.request("POST", target, Bytes.utf8(deletes).array()));
            Waits.await(started.future());

            oneAtATime.get("/v1/kv/other").is(404);
        }
    }

    private int mostParallelWrites(String prefix) {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        server.workers.gate = operation -> {
            if (!operation.key().startsWith(Bytes.utf8(prefix))) {
                return Future.succeededFuture();
            }
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            Promise<Void> nextTurn = Promise.promise();
            server.vertx.runOnContext(nextTurn::complete);
            return nextTurn.future().andThen(done -> running.decrementAndGet());
        };
        JsonObject value = JsonObject.of("text", "x".repeat(8 << 10));
        List<JsonObject> puts = IntStream.range(0, 40)
                .mapToObj(i -> JsonObject.of("op", "put", "key", prefix + i, "value", value))
                .toList();
        server.call("POST", "/v1/batch", JsonObject.of("operations", puts).encode())
                .is(200);
        return most.get();
    }
}
