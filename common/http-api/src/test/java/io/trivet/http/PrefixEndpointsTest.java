package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PrefixEndpointsTest {
    private static final HttpTestServer SERVER = new HttpTestServer();

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void storeKeys() {
        SERVER.reset();
        SERVER.put("/v1/kv/b", "1").is(201);
        KeyState state = SERVER.workers.states.get(Bytes.utf8("b"));
        IntStream.range(0, 10_500).forEach(i -> SERVER.workers.states.put(Bytes.utf8("a/" + i), state));
    }

    @Test
    void countsAcrossPages() {
        assertEquals(
                JsonObject.of("count", 10_501, "bytes", 72892),
                SERVER.get("/v1/count?timeout=30s").is(200).json());
        assertEquals(
                JsonObject.of("count", 0, "bytes", 0),
                SERVER.get("/v1/count?prefix=c").is(200).json());
    }

    @Test
    void aLargeDeletionContinuesWithNext() {
        JsonObject first = SERVER.delete("/v1/kv?prefix=a/&timeout=30s").is(200).json();
        JsonObject rest = SERVER.delete("/v1/kv?prefix=a/&timeout=30s&after=" + first.getString("next"))
                .is(200)
                .json();

        assertEquals(JsonObject.of("deleted", 10_500 - first.getInteger("deleted")), rest);
        assertEquals(1, SERVER.get("/v1/count").json().getInteger("count"));
    }

    @Test
    void aDeletionThatIsSlowInItsLastPageHasNext() {
        SERVER.workers.gate = operation -> SERVER.vertx.timer(2_600);
        JsonObject first =
                SERVER.delete("/v1/kv?prefix=a/100&timeout=5s").is(200).json();

        assertEquals(Set.of("deleted", "next"), first.fieldNames());
    }

    /** The workers never answer, so each deletion removes only the keys that it starts with. */
    @Test
    void parallelDeletionsShareOneLimit() {
        SERVER.workers.behavior = InMemoryWorkers.Behavior.APPLY_SILENTLY;
        List<RawHttpClient> clients = IntStream.rangeClosed(1, 8)
                .mapToObj(i -> SERVER.connect()
                        .send("DELETE /v1/kv?timeout=1s&prefix=a/" + i + " HTTP/1.1\r\nHost: localhost\r\n\r\n"))
                .toList();
        for (RawHttpClient client : clients) {
            try (client) {
                assertTrue(Set.of(503, 504).contains(client.read().status()));
            }
        }
        long deleted = SERVER.workers.states.values().stream()
                .filter(state -> !state.isPresent())
                .count();
        assertTrue(deleted > 0 && deleted < 8 * 32, deleted + " keys");
    }

    @Test
    void anEmptyPrefixDeletesNothing() {
        SERVER.delete("/v1/kv").problem(400, "malformed-parameter");
        SERVER.delete("/v1/kv?prefix=").problem(400, "malformed-parameter");
        SERVER.get("/v1/kv/b").is(200);
    }

    @Test
    void aDeletionThatStopsHalfwayHasAnUnknownOutcome() {
        SERVER.workers.silentAbout = Optional.of(Bytes.utf8("a/1"));
        SERVER.delete("/v1/kv?prefix=a/&timeout=2s").problem(504, "outcome-unknown");
    }
}
