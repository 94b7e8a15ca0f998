package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ConsulKeyTest extends ConsulFixture {
    @Test
    void aTouchBetweenTheReadAndTheWriteFailsACas() {
        put("kv/k", "old");
        String cas = "kv/k?cas=" + index(get("kv/k"));
        interrupt(
                        () -> send("PUT", cas, "new"),
                        operation -> !operation.isRead(),
                        () -> server.post("/v1/kv/k?touch&ttl=100s", OPERATOR).is(200))
                .hasBody("false");
    }

    @Test
    void bothPortsServeTheSameKeys() {
        put("kv/a/b/?flags=18446744073709551615&dc=dc1&wait=3000ms", "v").hasBody("true");
        server.get("/v1/kv/a/b/", OPERATOR).hasBody("v");
        assertEquals("18446744073709551615", entry("a/b/").getString("Flags"));
        server.post("/v1/kv/n/increment?ttl=60s", OPERATOR);
        get("kv/?keys=True&separator=/&token=").hasBody("[\"a/\",\"n\"]");
        put("kv/n", "1").hasBody("true");
        server.workers.clockAhead.set(61_000);
        get("kv/n?raw").hasBody("1");
        delete("kv/?recurse=1").hasBody("true");
        get("kv/?recurse").is(404);
    }

    @Test
    void anOldIndexDoesNotMatchANewKey() {
        put("kv/k?cas=0", "v").hasBody("true");
        long first = index(get("kv/k"));
        put("kv/k", "v").hasBody("true");
        delete("kv/k?cas=" + first).hasBody("true");
        put("kv/k", "v").hasBody("true");
        put("kv/k?cas=" + first, "w").hasBody("false");
    }

    @Test
    void aWriteThatLosesARaceKeepsTheNewHolder() {
        interrupt(() -> send("PUT", "kv/k", "v"), operation -> !operation.isRead(), () -> {
                    port = listen(Optional.empty());
                    hold("k", "release", 0);
                })
                .hasBody("true");
        assertTrue(entry("k").containsKey("Session"));
        get("kv/k?raw").hasBody("v");
    }

    @Test
    void writersOfOneKeyNeitherRepeatTheirAttemptsNorBypassTheQueue() {
        AtomicLong fewestActive = new AtomicLong(Long.MAX_VALUE);
        server.workers.gate = operation -> {
            fewestActive.accumulateAndGet(server.running(), Math::min);
            return server.vertx.timer(1);
        };
        List<RawHttpClient> writers = IntStream.range(0, 100)
                .mapToObj(i -> send("PUT", "kv/k", "v" + i))
                .toList();
        writers.forEach(writer -> answer(writer).hasBody("true"));
        assertTrue(server.workers.sends.get() < 400, server.workers.sends::toString);
        assertTrue(fewestActive.get() > 0);
    }

    @Test
    void aLongListOfNamesIsStreamedButCannotBeWatched() throws IOException {
        List<String> names = storeMoreNamesThanOneResultHolds();
        destroy(hold("k9", "delete", 60));
        assertEquals(names, getStreamed("kv/k?keys&token=operator").getList());
        get("kv/k?keys&index=2").is(413);
    }

    @Test
    void aStreamThatFailsDoesNotLookComplete() {
        storeMoreNamesThanOneResultHolds();
        hold("k13500", "release", 0);
        server.workers.gate = readOfTheHolder -> {
            server.backend.listable = false;
            return Future.succeededFuture();
        };
        assertThrows(IOException.class, () -> getStreamed("kv/k?keys&token=operator"));
        assertEquals(7, server.backend.pages.get(), "the count of the sessions, a small query and five pages");
    }

    private List<String> storeMoreNamesThanOneResultHolds() {
        restartWithBatchSize(500_000);
        put("kv/a", "");
        KeyState state = server.workers.states.get(Bytes.utf8("a"));
        List<String> names =
                IntStream.range(10_000, 15_000).mapToObj(i -> "k" + i).toList();
        names.forEach(name -> server.workers.states.put(Bytes.utf8(name), state));
        return names;
    }

    @Test
    void anUnknownOutcomeIsNeitherFalseNorRepeated() {
        RawHttpResponse unknown = interrupt(
                () -> send("PUT", "kv/k?cas=0", "v"),
                operation -> !operation.isRead(),
                () -> server.workers.behavior = InMemoryWorkers.Behavior.APPLY_SILENTLY);
        assertTrue(unknown.is(500).text().startsWith("Outcome unknown"));
        assertEquals(1, server.workers.states.get(Bytes.utf8("k")).version());
    }

    @Test
    void oversizedTransactionsChangeNothing() {
        put("kv/large", "x".repeat(1 << 20)).hasBody("true");
        JsonObject[] gets = Collections.nCopies(10, operation("get", "large")).toArray(JsonObject[]::new);
        gets[0] = operation("set", "k");
        put("txn", transaction(gets)).is(413);
        String large = transaction(operation("set", "k").put("Value", "eHh4".repeat(400_000)));
        assertTrue(put("txn", large).is(413).text().contains("is too large"));
        get("kv/k").is(404);
        put("txn", transaction(gets[0], gets[1])).is(200);
    }

    @Test
    void unsupportedCallsAreRefused() {
        get("catalog/services").is(501);
        get("kv/k?dc=other").is(400);
        get("kv/k?ns=other").is(400);
        put("txn", transaction(operation("delete-tree", "k"))).is(400);
    }
}
