package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.http.backend.HttpApiSettings.Capacity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests long polls with {@code GET /v1/kv/{key}?wait=}. */
class LongPollEndpointTest {
    /** Admits one request at a time, which shows that long polls take no slot. */
    private static final HttpTestServer SERVER =
            new HttpTestServer(TestSettings.with(new Capacity(1, 64 << 20, 100)), TestSettings.WATCH);

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @AfterEach
    void reset() {
        SERVER.reset();
        awaitThat(() -> SERVER.hub().watchers() == 0);
    }

    private static String etag() {
        return SERVER.put("/v1/kv/a", "1").header("etag").orElseThrow();
    }

    /** Starts a long poll on a new connection and waits until the server has registered it. */
    private static RawHttpClient waiting(String target, String... headers) {
        RawHttpClient client = SERVER.connect().send(HttpTestServer.request("GET", target, new byte[0], headers));
        awaitThat(() -> SERVER.hub().watchers() == 1);
        return client;
    }

    private static void assertAnswers(RawHttpClient client, String value) {
        try (client) {
            RawHttpResponse response = client.read().is(200);
            assertEquals(value, new String(response.body(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void respondsWhenTheValueChanges() {
        RawHttpClient client = waiting("/v1/kv/a?wait=20s", "If-None-Match: " + etag());
        SERVER.put("/v1/kv/ab", "of another key").is(201);
        SERVER.put("/v1/kv/a", "2").is(200);
        assertAnswers(client, "2");
    }

    @Test
    void respondsAtOnceIfTheValueHasChanged() {
        String old = etag();
        SERVER.put("/v1/kv/a", "2");
        SERVER.get("/v1/kv/a?wait=20s", "If-None-Match: " + old).is(200);
    }

    @Test
    void waitsForCreationWithoutAnEtag() {
        RawHttpClient client = waiting("/v1/kv/a?wait=20s");
        SERVER.put("/v1/kv/a", "1").is(201);
        assertAnswers(client, "1");
    }

    @Test
    void respondsWhenTheKeyIsDeleted() {
        String old = etag();
        try (RawHttpClient client = waiting("/v1/kv/a?wait=20s", "If-None-Match: " + old)) {
            SERVER.delete("/v1/kv/a").is(204);
            client.read().is(404);
        }
        SERVER.get("/v1/kv/a?wait=20s", "If-None-Match: " + old).is(404);
    }

    @Test
    void respondsWhenTheValueExpires() {
        String etag = SERVER.put("/v1/kv/a?ttl=1s", "1").header("etag").orElseThrow();
        SERVER.get("/v1/kv/a?wait=20s", "If-None-Match: " + etag).is(404);
    }

    @Test
    void aDisconnectEndsTheSubscription() {
        waiting("/v1/kv/a?wait=30s").close();
        awaitThat(() -> SERVER.hub().watchers() == 0);
    }

    @Test
    void returnsTheUnchangedStateAtTheTimeout() {
        SERVER.get("/v1/kv/a?wait=100ms").is(404);
        String etag = etag();
        SERVER.get("/v1/kv/a?wait=100ms", "If-None-Match: " + etag).is(304);
        SERVER.head("/v1/kv/a?wait=100ms", "If-None-Match: " + etag).is(304);
    }

    @Test
    void oneChangeWakesAllClients() {
        String etag = etag();
        List<RawHttpClient> clients = new ArrayList<>();
        for (int i = 0; i < 90; i++) {
            clients.add(SERVER.connect()
                    .send(HttpTestServer.request("GET", "/v1/kv/a?wait=20s", new byte[0], "If-None-Match: " + etag)));
        }
        awaitThat(() -> SERVER.hub().watchers() == 90);
        SERVER.put("/v1/kv/a", "2").is(200);
        clients.forEach(client -> assertAnswers(client, "2"));
    }

    @Test
    void rereadsAfterMissedChanges() {
        RawHttpClient client = waiting("/v1/kv/a?wait=20s", "If-None-Match: " + etag());
        SERVER.workers.onChange = (key, row) -> {};
        try {
            SERVER.put("/v1/kv/a", "2").is(200);
            SERVER.run(SERVER.leaders::forget);
            assertAnswers(client, "2");
        } finally {
            SERVER.workers.onChange = SERVER.leaders::changed;
        }
    }

    @Test
    void rejectsInvalidRequests() {
        SERVER.get("/v1/kv/a?wait=31s").problem(400, "malformed-parameter");
        SERVER.get("/v1/kv/a?wait=1s&consistency=local").problem(400, "malformed-parameter");
        // These errors appear only when the key is read. They must not leak the subscription.
        SERVER.get("/v1/kv/a?wait=1s", "If-None-Match: unquoted").problem(400, "malformed-header");
        SERVER.get("/v1/kv/a?wait=1s&timeout=1h").problem(400, "malformed-parameter");
    }
}
