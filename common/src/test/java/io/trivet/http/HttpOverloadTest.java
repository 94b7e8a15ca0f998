package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.http.InMemoryWorkers.Behavior;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.trivet.http.backend.HttpApiSettings.Timeouts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that requests above the limits are rejected at once, and that admitted requests are answered. */
class HttpOverloadTest {
    private static final int MAX_REQUESTS = 5;
    private static final int MAX_BYTES = 100_000;
    private static final int ANNOUNCED = 8 << 10;
    private static final HttpTestServer SERVER = new HttpTestServer(HttpApiSettings.DEFAULTS
            .with(new Capacity(MAX_REQUESTS, MAX_BYTES, 100))
            .with(new Timeouts(5_000, 30_000, 200, 60_000)));

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
    }

    private static void awaitIdle() {
        HttpTestServer.awaitThat(() ->
                SERVER.api().limiter().requests() == 0 && SERVER.api().limiter().bytes() == 0);
    }

    @Test
    void rejectsOnlyRequestsAboveTheLimit() {
        long refusedBefore = SERVER.api().limiter().refused();
        SERVER.workers.behavior = Behavior.SILENT;
        List<RawHttpClient> clients = new ArrayList<>();
        for (int i = 0; i < MAX_REQUESTS; i++) {
            clients.add(SERVER.connect().send(HttpTestServer.request("GET", "/v1/kv/a?timeout=3s", new byte[0])));
        }
        HttpTestServer.awaitThat(() -> SERVER.api().limiter().requests() == MAX_REQUESTS);
        SERVER.put("/v1/kv/a", "1")
                .problem(503, "overloaded")
                .has("retry-after", "1")
                .hasNo("connection");
        SERVER.get("/v1/kv").problem(503, "overloaded");
        SERVER.get("/health/live").is(200);
        SERVER.get("/v1/cluster").is(200);
        clients.forEach(client -> client.read().problem(503, "unavailable"));
        clients.forEach(RawHttpClient::close);
        awaitIdle();
        SERVER.workers.behavior = Behavior.HEALTHY;
        SERVER.put("/v1/kv/a", "1").is(201);
        assertEquals(refusedBefore + 2, SERVER.api().limiter().refused());
    }

    @Test
    void reservesPartOfAnAnnouncedBody() {
        try (RawHttpClient slow = SERVER.connect();
                RawHttpClient other = SERVER.connect()) {
            slow.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 99999\r\n\r\nx");
            HttpTestServer.awaitThat(() -> SERVER.api().limiter().bytes() == ANNOUNCED);
            other.send("PUT /v1/kv/b HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n"
                            + "Content-Length: 95000\r\n\r\n")
                    .read()
                    .problem(503, "overloaded")
                    .has("connection", "close");
            assertTrue(other.isClosedByServer());
            slow.send("x".repeat(99_998)).read().is(201);
        }
        awaitIdle();
    }

    @Test
    void slowSendersTakeNoSlot() {
        List<RawHttpClient> slow = new ArrayList<>();
        for (int i = 0; i < 2 * MAX_REQUESTS; i++) {
            slow.add(SERVER.connect().send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\nx"));
        }
        HttpTestServer.awaitThat(() -> SERVER.api().limiter().bytes() == 4 * MAX_REQUESTS);
        SERVER.put("/v1/kv/b", "1").is(201);
        slow.forEach(client -> client.send("y").read());
        slow.forEach(RawHttpClient::close);
        awaitIdle();
    }

    @Test
    void chunksAreCountedAsTheyCome() {
        try (RawHttpClient client = SERVER.connect()) {
            client.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n");
            client.send("20000\r\n" + "x".repeat(0x20000) + "\r\n").read().problem(503, "overloaded");
            assertTrue(client.isClosedByServer());
        }
        awaitIdle();
        assertTrue(SERVER.workers.states.isEmpty());
    }

    @Test
    void aDisconnectReleasesSlotAndMemory() {
        SERVER.workers.behavior = Behavior.SILENT;
        SERVER.connect()
                .send(HttpTestServer.request("PUT", "/v1/kv/a?timeout=100ms", new byte[1_000]))
                .close();
        SERVER.connect()
                .send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\nx")
                .close();
        HttpTestServer.awaitThat(() -> SERVER.backend.answered.size() == 2);
        awaitIdle();
    }

    /** The threshold for a slow operation is 1/25 of the timeout. With 9 ms it rounds down to zero. */
    @Test
    void slowOperationsLowerTheLimit() {
        Capacity load = new Capacity(100, MAX_BYTES, 100);
        Timeouts everythingIsSlow = new Timeouts(9, 30_000, 200, 60_000);
        try (HttpTestServer server =
                new HttpTestServer(HttpApiSettings.DEFAULTS.with(load).with(everythingIsSlow))) {
            assertEquals(100, server.api().limiter().limit());
            HttpTestServer.awaitThat(() -> {
                server.put("/v1/kv/a?timeout=5s", "1");
                return server.api().limiter().limit() == 32;
            });
        }
    }
}
