package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitName;
import io.trivet.http.InMemoryWorkers.Behavior;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.trivet.http.backend.HttpApiSettings.Timeouts;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that requests above the limits wait or are refused, and that admitted requests are answered. */
class HttpOverloadTest {
    private static final int MAX_REQUESTS = 5;
    private static final int MAX_BYTES = 100_000;
    private static final HttpTestServer SERVER = new HttpTestServer(new HttpApiSettings(
            TestSettings.API.sizes(),
            new Capacity(MAX_REQUESTS, MAX_BYTES, 100),
            new Timeouts(5_000, 30_000, 200, 60_000),
            TestSettings.API.access()));

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
    }

    private static void awaitIdle() {
        awaitThat(() ->
                SERVER.running() == 0 && SERVER.memory.used() == 0 && SERVER.used(LimitName.HTTP_CONNECTIONS) == 1);
        SERVER.run(() -> {});
    }

    @Test
    void requestsAboveTheLimitWaitUntilTheirTimeIsNearlyUp() {
        SERVER.put("/v1/kv/lease", "1").is(201);
        long refusedBefore = SERVER.refusals(LimitName.HTTP_REQUESTS);
        SERVER.workers.silentAbout = Optional.of(Bytes.utf8("slow"));
        List<RawHttpClient> clients = new ArrayList<>();
        for (int i = 0; i < MAX_REQUESTS; i++) {
            clients.add(SERVER.connect().send(HttpTestServer.request("GET", "/v1/kv/slow?timeout=30s", new byte[0])));
        }
        awaitThat(() -> SERVER.running() == MAX_REQUESTS);
        RawHttpClient patient =
                SERVER.connect().send(HttpTestServer.request("PUT", "/v1/kv/a?timeout=30s", new byte[1]));
        awaitThat(() -> SERVER.metric("http.requests.waiting") == 1);

        SERVER.put("/v1/kv/b?timeout=100ms", "1")
                .problem(503, "overloaded")
                .has("retry-after", "1")
                .hasNo("connection");
        SERVER.post("/v1/locks/c?wait=0s&timeout=100ms").problem(503, "overloaded");
        SERVER.get("/v1/kv?timeout=100ms").problem(503, "overloaded");
        SERVER.get("/health/live").is(200);
        SERVER.get("/v1/cluster").is(200);
        SERVER.post("/v1/kv/lease?touch&ttl=1h", "If-Match: *").is(200);
        requireThatOnlyBatchesOfRenewalsPass();

        SERVER.workers.silentAbout = Optional.empty();
        patient.read().is(201);
        patient.close();
        clients.forEach(RawHttpClient::close);
        awaitIdle();
        SERVER.get("/v1/kv/b").is(404);
        assertEquals(refusedBefore + 5, SERVER.refusals(LimitName.HTTP_REQUESTS));
    }

    private static void requireThatOnlyBatchesOfRenewalsPass() {
        String etag = SERVER.post("/v1/kv/lease?touch&ttl=1h", "If-Match: *")
                .header("etag")
                .orElseThrow();
        JsonObject touch = JsonObject.of("op", "touch", "key", "lease", "ttl", "1h", "if_match", etag);
        String renewal = "Trivet-Renewal: true";
        SERVER.call("POST", "/v1/batch", batchOf(16, touch), renewal).is(200);
        SERVER.call("POST", "/v1/batch", batchOf(17, touch), renewal).is(400);
        SERVER.call("POST", "/v1/batch", batchOf(1, JsonObject.of("op", "delete", "key", "lease")), renewal)
                .is(400);
        SERVER.call("POST", "/v1/batch?timeout=100ms", batchOf(1, touch)).problem(503, "overloaded");
        SERVER.call("PUT", "/v1/kv/b?timeout=100ms", "1", renewal).problem(503, "overloaded");
    }

    private static String batchOf(int copies, JsonObject operation) {
        return JsonObject.of("operations", Collections.nCopies(copies, operation))
                .encode();
    }

    @Test
    void aListPassesSnapshotsThatWait() {
        HttpApiSettings oneAtATime = TestSettings.with(new Capacity(1, 16 << 20, 100));
        byte[] snapshot = HttpTestServer.request("GET", "/v1/kv?consistency=snapshot&timeout=30s", new byte[0]);
        try (HttpTestServer server = new HttpTestServer(oneAtATime);
                RawHttpClient first = server.connect();
                RawHttpClient second = server.connect()) {
            // A small snapshot gives up instead of waiting for busy keys.
            server.backend.smallQueriesGiveUp = true;
            server.backend.snapshotsHang = true;
            first.send(snapshot);
            second.send(snapshot);
            awaitThat(() -> server.metric("http.requests.waiting") == 1);

            server.get("/v1/kv").is(200);
        }
    }

    @Test
    void aLargeBatchIsNotParsedBeforeItsTurn() {
        String slow = batchOf(200, JsonObject.of("op", "get", "key", "slow"));
        String invalid = batchOf(200, JsonObject.of("op", "unknown"));
        try (HttpTestServer server = new HttpTestServer(TestSettings.with(new Capacity(1, 16 << 20, 100)));
                RawHttpClient first = server.connect()) {
            server.call("POST", "/v1/batch", invalid).is(400);
            server.workers.silentAbout = Optional.of(Bytes.utf8("slow"));
            first.send(HttpTestServer.request("POST", "/v1/batch?timeout=30s", slow.getBytes(StandardCharsets.UTF_8)));

            awaitThat(() ->
                    server.call("POST", "/v1/batch?timeout=100ms", invalid).status() == 503);
        }
    }

    @Test
    void refusesALargeBodyThatDoesNotFitBeforeItIsSent() {
        try (RawHttpClient slow = SERVER.connect();
                RawHttpClient other = SERVER.connect()) {
            slow.send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 99999\r\n\r\n" + "x".repeat(99_998));
            awaitThat(() -> SERVER.used(LimitName.HTTP_CONNECTION_MEMORY) > 90_000);
            other.send("PUT /v1/kv/b HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n"
                            + "Content-Length: 95000\r\n\r\n")
                    .read()
                    .problem(503, "overloaded")
                    .has("connection", "close");
            assertTrue(other.isClosedByServer());
            slow.send("x").read().is(201);
        }
        awaitIdle();
    }

    @Test
    void slowSendersTakeNoSlotAndNoMemoryForWhatTheyAnnounce() {
        List<RawHttpClient> slow = new ArrayList<>();
        for (int i = 0; i < 2 * MAX_REQUESTS; i++) {
            slow.add(SERVER.connect()
                    .send("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n"
                            + "Content-Length: 99999\r\n\r\n"));
            slow.get(i).read().is(100);
        }
        SERVER.put("/v1/kv/b", "x".repeat(99_999)).is(201);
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
        awaitThat(() -> SERVER.backend.answered.size() == 2);
        awaitIdle();
    }
}
