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

/** What is over the limits is refused at once, and what was taken on is answered. */
class HttpOverloadTest {
    private static final int MOST_REQUESTS = 5;
    private static final int MOST_BYTES = 100_000;
    private static final int ANNOUNCED = 8 << 10;
    private static final HttpTestServer STAGE = new HttpTestServer(HttpApiSettings.DEFAULTS
            .with(new Capacity(MOST_REQUESTS, MOST_BYTES, 100))
            .with(new Timeouts(5_000, 30_000, 200, 60_000)));

    @AfterAll
    static void close() {
        STAGE.close();
    }

    @BeforeEach
    void reset() {
        STAGE.reset();
    }

    private static void awaitIdle() {
        HttpTestServer.awaitThat(() -> STAGE.api().admission().requests() == 0
                && STAGE.api().admission().bytes() == 0);
    }

    @Test
    void oneRequestTooManyIsRefusedAndTheOthersAreNot() {
        long refusedBefore = STAGE.api().admission().refused();
        STAGE.workers.mood = Behavior.SILENT;
        List<RawHttpClient> clients = new ArrayList<>();
        for (int i = 0; i < MOST_REQUESTS; i++) {
            clients.add(STAGE.connect().send(HttpTestServer.request("GET", "/v1/kv/a?timeout=3s", new byte[0])));
        }
        HttpTestServer.awaitThat(() -> STAGE.api().admission().requests() == MOST_REQUESTS);
        STAGE.put("/v1/kv/a", "1")
                .problem(503, "overloaded")
                .has("retry-after", "1")
                .hasNo("connection");
        STAGE.get("/v1/kv").problem(503, "overloaded");
        STAGE.get("/health/live").is(200);
        STAGE.get("/v1/cluster").is(200);
        clients.forEach(client -> client.read().problem(503, "unavailable"));
        clients.forEach(RawHttpClient::close);
        awaitIdle();
        STAGE.workers.mood = Behavior.WELL;
        STAGE.put("/v1/kv/a", "1").is(201);
        assertEquals(refusedBefore + 2, STAGE.api().admission().refused());
    }

    @Test
    void whatIsAnnouncedIsCountedInPartBeforeItComes() {
        try (RawHttpClient slow = STAGE.connect();
                RawHttpClient other = STAGE.connect()) {
            slow.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 99999\r\n\r\nx");
            HttpTestServer.awaitThat(() -> STAGE.api().admission().bytes() == ANNOUNCED);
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
    void whoSendsSlowlyKeepsNobodyOut() {
        List<RawHttpClient> slow = new ArrayList<>();
        for (int i = 0; i < 2 * MOST_REQUESTS; i++) {
            slow.add(STAGE.connect().send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\nx"));
        }
        HttpTestServer.awaitThat(() -> STAGE.api().admission().bytes() == 4 * MOST_REQUESTS);
        STAGE.put("/v1/kv/b", "1").is(201);
        slow.forEach(client -> client.send("y").read());
        slow.forEach(RawHttpClient::close);
        awaitIdle();
    }

    @Test
    void chunksAreCountedAsTheyCome() {
        try (RawHttpClient client = STAGE.connect()) {
            client.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n");
            client.send("20000\r\n" + "x".repeat(0x20000) + "\r\n").read().problem(503, "overloaded");
            assertTrue(client.isClosedByServer());
        }
        awaitIdle();
        assertTrue(STAGE.workers.states.isEmpty());
    }

    @Test
    void whoLeavesEarlyLeavesNothingBehind() {
        STAGE.workers.mood = Behavior.SILENT;
        STAGE.connect()
                .send(HttpTestServer.request("PUT", "/v1/kv/a?timeout=100ms", new byte[1_000]))
                .close();
        STAGE.connect()
                .send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9\r\n\r\nx")
                .close();
        HttpTestServer.awaitThat(() -> STAGE.ports.answered.size() == 2);
        awaitIdle();
    }

    /** 1/25 of 9 ms, which is where slow begins, is none. */
    @Test
    void fewerAreTakenOnWhileWhatIsDoneTakesLong() {
        Capacity load = new Capacity(100, MOST_BYTES, 100);
        Timeouts everythingIsSlow = new Timeouts(9, 30_000, 200, 60_000);
        try (HttpTestServer stage =
                new HttpTestServer(HttpApiSettings.DEFAULTS.with(load).with(everythingIsSlow))) {
            assertEquals(100, stage.api().admission().limit());
            HttpTestServer.awaitThat(() -> {
                stage.put("/v1/kv/a?timeout=5s", "1");
                return stage.api().admission().limit() == 32;
            });
        }
    }
}
