package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.http.backend.HttpApiSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a client cannot tell the fast path from the general path. */
class FastPathTest {

    private static final String GET = "GET /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String SLOW_GET = GET.replace("/a", "/slow?timeout=300ms");
    private static final List<String> METHODS = List.of("GET", "PUT", "DELETE", "POST");
    private static final List<String> TARGETS = List.of(
            "a",
            "a",
            "a",
            "a/../b",
            "",
            "%",
            "%FF",
            "a#",
            "a?ttl=1h",
            "n?increment=1",
            "n/increment",
            "a?ttl=x",
            "a?x=1",
            "a?consistency=local",
            "a?timeout=9s&timeout=9s");
    private static final List<String> HEADERS = List.of(
            "Accept: */*",
            "If-None-Match: *",
            "If-Match: *",
            "If-Match: x",
            "Content-Type: text/html",
            "Content-Type: ?",
            "Idempotency-Key: x",
            "Host: evil.example",
            "Origin: http://evil.example",
            "Content-Encoding: gzip",
            "Content-Range: bytes 0-0/1",
            "Connection: keep-alive");

    private final HttpTestServer server = new HttpTestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static long fastRequests(HttpTestServer of) {
        return of.metric("http.fast");
    }

    @Test
    void bothPathsGiveTheSameResponses() {
        Random random = new Random(1);
        try (HttpTestServer general = new HttpTestServer()) {
            for (int i = 0; i < 1_500; i++) {
                String request = new String(
                        HttpTestServer.request(
                                pick(METHODS, random),
                                "/v1/kv/" + pick(TARGETS, random),
                                new byte[random.nextInt(3) / 2],
                                pick(HEADERS, random)),
                        StandardCharsets.ISO_8859_1);
                // A leading empty line is legal, but not plain.
                assertEquals(describeResponse(general, "\r\n" + request), describeResponse(server, request), request);
            }
            assertEquals(0, fastRequests(general));
            assertTrue(fastRequests(server) > 300);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "prefix=waiting%2F, 1",
        "consistency=snapshot, 1",
        "consistency=snapshot&wait=1s, 0",
        "consistency=snapshot&w%61it=1s, 0",
        "%77ait=1s&consistency=snapshot, 0"
    })
    void aListTakesTheFastPathUnlessItWaits(String query, long fast) {
        server.get("/v1/kv?" + query).is(200);
        assertEquals(fast, fastRequests(server));
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String describeResponse(HttpTestServer from, String request) {
        try (RawHttpClient client = from.connect()) {
            RawHttpResponse response = client.send(request).read();
            List.of("date", "last-modified", "trivet-modified-at", "trivet-expires-at", "trivet-operation")
                    .forEach(name -> response.headers().replace(name, "varies"));
            return response.status() + " " + response.headers() + " " + response.text();
        }
    }

    @Test
    void aBodyThatLooksLikeARequestStaysABody() {
        try (RawHttpClient client = server.connect()) {
            client.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: "
                            + GET.length() + "\r\n\r\n")
                    .read()
                    .is(100);
            client.send(GET).read().is(201);

            // This body arrives after its request has been answered.
            client.send("PUT /v1/kv/a?x HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + GET.length() + "\r\n\r\n")
                    .read()
                    .is(400);
            client.send(GET).finish();
            assertEquals(Optional.empty(), client.readAny());
        }
        assertEquals(0, fastRequests(server));
    }

    @ParameterizedTest
    @ValueSource(strings = {"X", "GET /nowhere HTTP/1.1\r\n", "GET /nowhere HTTP/1.1\r\nA: "})
    void theRestOfAHeadIsNotARequest(String start) {
        try (RawHttpClient client = server.connect()) {
            client.send(GET + start).read().is(404);
            client.send(GET).read();
        }
        assertEquals(0, fastRequests(server));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\r\n"})
    void responsesKeepTheirOrderWhenThePathsTakeTurns(String beforeFirst) {
        try (RawHttpClient client = startSlowRequest(beforeFirst)) {
            client.send(GET).read().is(503);
            client.read().is(404);

            long before = fastRequests(server);
            awaitThat(() -> client.send(GET).read().status() == 404 && fastRequests(server) > before);
        }
    }

    @Test
    void onlyAnIdleConnectionTimesOut() {
        long idleNanos = TimeUnit.MILLISECONDS.toNanos(400);
        try (HttpTestServer impatient =
                new HttpTestServer(TestSettings.with(new HttpApiSettings.Timeouts(5_000, 5_000, 5_000, 400)))) {
            long start = System.nanoTime();
            try (RawHttpClient client = impatient.connect()) {
                for (long lastSent = start; System.nanoTime() - start < 3 * idleNanos; ) {
                    long now = System.nanoTime();
                    if (client.trySend(GET.getBytes(StandardCharsets.US_ASCII))
                            .readAny()
                            .isEmpty()) {
                        assertTrue(
                                System.nanoTime() - lastSent >= idleNanos,
                                "closed, although the machine did not stall");
                        return;
                    }
                    lastSent = now;
                }
                assertTrue(client.isClosedByServer());
            }
        }
    }

    @Test
    void aShutdownWaitsForTheResponse() {
        try (RawHttpClient client = startSlowRequest("")) {
            server.http.shutdown(20, TimeUnit.SECONDS);

            client.read().is(503);
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void aClientThatLeavesReleasesItsSlotAndMemory() {
        startSlowRequest("").send("x".repeat(10_000)).close();

        awaitThat(() -> server.running() == 0 && server.memory.used() == 0);
    }

    private RawHttpClient startSlowRequest(String prefix) {
        server.workers.silentAbout = Optional.of(Bytes.utf8("slow"));
        RawHttpClient client = server.connect().send(prefix + SLOW_GET);
        awaitThat(() -> server.workers.sends.get() > 0 || !server.backend.answered.isEmpty());
        return client;
    }
}
