package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.trivet.http.backend.WatchSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code GET /v1/kv/{key}?wait=}: the answer that is held back while it would say nothing new. */
class KeyWaitEndpointTest {
    /** Only one request at a time may be under way. */
    private static final HttpTestServer STAGE = new HttpTestServer(
            new HttpApiSettings(
                    HttpApiSettings.Sizes.DEFAULTS,
                    new Capacity(1, 64 << 20, 100),
                    HttpApiSettings.Timeouts.DEFAULTS,
                    HttpApiSettings.Access.DEFAULTS),
            WatchSettings.DEFAULTS);

    @AfterAll
    static void close() {
        STAGE.close();
    }

    @AfterEach
    void reset() {
        STAGE.reset();
        HttpTestServer.awaitThat(() -> STAGE.hub().watchers() == 0);
    }

    private static String etag() {
        return STAGE.put("/v1/kv/a", "1").header("etag").orElseThrow();
    }

    /** One who waits, on a connection of its own, and is seen to. */
    private static RawHttpClient waiting(String target, String... headers) {
        RawHttpClient client = STAGE.connect().send(HttpTestServer.request("GET", target, new byte[0], headers));
        HttpTestServer.awaitThat(() -> STAGE.hub().watchers() == 1);
        return client;
    }

    private static void assertAnswers(RawHttpClient client, String value) {
        try (client) {
            RawHttpResponse answer = client.read().is(200);
            assertEquals(value, new String(answer.body(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void itIsAnsweredWhenTheValueIsAnother() {
        RawHttpClient client = waiting("/v1/kv/a?wait=20s", "If-None-Match: " + etag());
        STAGE.put("/v1/kv/ab", "of another key").is(201);
        STAGE.put("/v1/kv/a", "2").is(200);
        assertAnswers(client, "2");
    }

    @Test
    void itIsAnsweredAtOnceWhenItIsAnotherAlready() {
        String old = etag();
        STAGE.put("/v1/kv/a", "2");
        STAGE.get("/v1/kv/a?wait=20s", "If-None-Match: " + old).is(200);
    }

    @Test
    void whoHasSeenNothingWaitsForTheFirst() {
        RawHttpClient client = waiting("/v1/kv/a?wait=20s");
        STAGE.put("/v1/kv/a", "1").is(201);
        assertAnswers(client, "1");
    }

    @Test
    void whoHasSeenAValueIsToldThatItIsGone() {
        String old = etag();
        try (RawHttpClient client = waiting("/v1/kv/a?wait=20s", "If-None-Match: " + old)) {
            STAGE.delete("/v1/kv/a").is(204);
            client.read().is(404);
        }
        STAGE.get("/v1/kv/a?wait=20s", "If-None-Match: " + old).is(404);
    }

    @Test
    void itIsAnsweredWhenTheValueHasExpired() {
        String etag = STAGE.put("/v1/kv/a?ttl=1s", "1").header("etag").orElseThrow();
        STAGE.get("/v1/kv/a?wait=20s", "If-None-Match: " + etag).is(404);
    }

    @Test
    void whoLeavesEarlyTakesUpNoPlace() {
        waiting("/v1/kv/a?wait=30s").close();
        HttpTestServer.awaitThat(() -> STAGE.hub().watchers() == 0);
    }

    @Test
    void whenTheTimeIsOverThereIsNothingNew() {
        STAGE.get("/v1/kv/a?wait=100ms").is(404);
        String etag = etag();
        STAGE.get("/v1/kv/a?wait=100ms", "If-None-Match: " + etag).is(304);
        STAGE.head("/v1/kv/a?wait=100ms", "If-None-Match: " + etag).is(304);
    }

    @Test
    void allWhoWaitAreAnsweredByOneChange() {
        String etag = etag();
        List<RawHttpClient> clients = new ArrayList<>();
        for (int i = 0; i < 90; i++) {
            clients.add(STAGE.connect()
                    .send(HttpTestServer.request("GET", "/v1/kv/a?wait=20s", new byte[0], "If-None-Match: " + etag)));
        }
        HttpTestServer.awaitThat(() -> STAGE.hub().watchers() == 90);
        STAGE.put("/v1/kv/a", "2").is(200);
        clients.forEach(client -> assertAnswers(client, "2"));
    }

    @Test
    void whatWasMissedIsLookedFor() {
        RawHttpClient client = waiting("/v1/kv/a?wait=20s", "If-None-Match: " + etag());
        STAGE.workers.onChange = (key, row) -> {};
        try {
            STAGE.put("/v1/kv/a", "2").is(200);
            STAGE.run(STAGE.leaders::forget);
            assertAnswers(client, "2");
        } finally {
            STAGE.workers.onChange = STAGE.leaders::changed;
        }
    }

    @Test
    void whatMakesNoSenseIsRefused() {
        STAGE.get("/v1/kv/a?wait=31s").problem(400, "malformed-parameter");
        STAGE.get("/v1/kv/a?wait=1s&consistency=local").problem(400, "malformed-parameter");
        // It shows when the key is read, and must leave nobody behind who waits.
        STAGE.get("/v1/kv/a?wait=1s", "If-None-Match: unquoted").problem(400, "malformed-header");
        STAGE.get("/v1/kv/a?wait=1s&timeout=1h").problem(400, "malformed-parameter");
    }
}
