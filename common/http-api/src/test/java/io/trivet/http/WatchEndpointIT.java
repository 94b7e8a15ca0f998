package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.watch.SampleEventIds;
import io.trivet.http.backend.WatchSettings;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the events of {@code GET /v1/watch}, and resuming a stream. */
class WatchEndpointIT {
    private static final HttpTestServer SERVER =
            new HttpTestServer(TestSettings.API, new WatchSettings(3, 64 << 10, 300));

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @AfterEach
    void reset() {
        SERVER.reset();
        awaitThat(() -> SERVER.hub().watchers() == 0);
    }

    private static EventStreamClient ready(String target, String... headers) {
        EventStreamClient client = SERVER.watch(target, headers);
        assertEquals("event: ready\ndata: {\"resumed\":false}", client.until("event: ready"));
        return client;
    }

    private static JsonObject data(String block, String event) {
        assertTrue(block.startsWith("event: " + event + "\ndata: {"), block);
        return new JsonObject(block.substring(block.indexOf("data: ") + 6));
    }

    private static JsonObject put(EventStreamClient client) {
        return data(client.next().orElseThrow(), "put");
    }

    @Test
    void aKeyHasTheSameMetadataInEveryResponse() {
        try (EventStreamClient client = ready("/v1/watch")) {
            assertEquals("text/event-stream", client.header("Content-Type"));
            assertEquals("no-store", client.header("Cache-Control"));
            RawHttpResponse written = SERVER.put("/v1/kv/a%20b?ttl=1h", "hello", "Content-Type: text/plain");
            JsonObject received = put(client);
            assertEquals(written.header("etag").orElseThrow(), received.getString("etag"));
            assertEquals(
                    received,
                    new JsonObject(SERVER.get("/v1/kv").text())
                            .getJsonArray("keys")
                            .getJsonObject(0));
            assertEquals(received, readWith("/v1/batch"));
            assertEquals(received, readWith("/v1/txn"));
            RawHttpResponse read = SERVER.get("/v1/kv/a%20b");
            Map<String, String> headers = Map.of(
                    "version", "trivet-version",
                    "etag", "etag",
                    "size", "content-length",
                    "type", "content-type",
                    "modified_at", "trivet-modified-at",
                    "expires_at", "trivet-expires-at",
                    "fencing_number", "trivet-fencing-number");
            received.remove("key");
            assertEquals(headers.keySet(), received.fieldNames());
            headers.forEach((field, header) ->
                    assertEquals(received.getString(field), read.header(header).orElseThrow()));
        }
    }

    /** Returns the result of a get, without its value and the fields that describe the operation. */
    private static JsonObject readWith(String path) {
        String body = "{\"operations\": [{\"op\": \"get\", \"key\": \"a b\"}]}";
        JsonObject result = new JsonObject(
                        SERVER.call("POST", path, body).is(200).text())
                .getJsonArray("results")
                .getJsonObject(0);
        result.fieldNames().removeAll(Set.of("status", "operation", "replica", "value"));
        return result;
    }

    @Test
    void reportsDeletes() {
        SERVER.put("/v1/kv/a", "1");
        try (EventStreamClient client = ready("/v1/watch")) {
            SERVER.delete("/v1/kv/a").is(204);
            JsonObject gone = data(client.next().orElseThrow(), "delete");
            assertEquals("a", gone.getString("key"));
            assertEquals(Set.of("key", "modified_at", "fencing_number"), gone.fieldNames());
        }
    }

    @Test
    void filtersByPrefixAndIncludesValuesOnRequest() {
        try (EventStreamClient all = ready("/v1/watch");
                EventStreamClient some = ready("/v1/watch?prefix=b%2F&values=true")) {
            SERVER.put("/v1/kv/a", "1");
            SERVER.put("/v1/kv/b/c", "2");
            SERVER.call("PUT", "/v1/kv/b/d", "\u0000\u0001");
            assertEquals("a", put(all).getString("key"));
            assertEquals(null, put(all).getJsonObject("value"));
            assertEquals(new JsonObject().put("text", "2"), put(some).getJsonObject("value"));
            assertEquals("b/d", put(some).getString("key"));
        }
    }

    @Test
    void resumesFromTheLastId() {
        String id;
        try (EventStreamClient client = ready("/v1/watch")) {
            SERVER.put("/v1/kv/a", "1");
            assertEquals("a", put(client).getString("key"));
            id = client.nextId();
        }
        SERVER.put("/v1/kv/b", "2");
        SERVER.delete("/v1/kv/a");
        assertResumes(SERVER.watch("/v1/watch", "Last-Event-ID: " + id));
        assertResumes(SERVER.watch("/v1/watch?since=" + id));
    }

    private static void assertResumes(EventStreamClient client) {
        try (client) {
            Set<String> missed =
                    Set.of(client.next().orElseThrow(), client.next().orElseThrow());
            assertTrue(missed.stream().anyMatch(block -> block.startsWith("event: put\ndata: {\"key\":\"b\"")));
            assertTrue(missed.stream().anyMatch(block -> block.startsWith("event: delete\ndata: {\"key\":\"a\"")));
            assertEquals("event: ready\ndata: {\"resumed\":true}", client.next().orElseThrow());
        }
    }

    @Test
    void sendsResetAfterLostChanges() {
        String id;
        try (EventStreamClient client = ready("/v1/watch")) {
            id = client.lastId();
            SERVER.run(SERVER.leaders::forget);
            JsonObject reset = data(client.next().orElseThrow(), "reset");
            assertTrue(reset.getString("detail").contains("list"), reset::encode);
            SERVER.put("/v1/kv/a", "1");
            assertEquals("a", put(client).getString("key"), "the stream goes on");
        }
        assertReset(id);
    }

    private static void assertReset(String id) {
        try (EventStreamClient client = SERVER.watch("/v1/watch", "Last-Event-ID: " + id)) {
            data(client.next().orElseThrow(), "reset");
            assertEquals(
                    "event: ready\ndata: {\"resumed\":false}", client.next().orElseThrow());
        }
    }

    @Test
    void anIdOfAnotherClusterIsAReset() {
        assertReset(SampleEventIds.ofOnePartition());
    }

    @Test
    void rejectsInvalidIdsAndParameters() {
        SERVER.get("/v1/watch", "Last-Event-ID: 17").problem(400, "malformed-parameter");
        SERVER.get("/v1/watch?since=AAAA").problem(400, "malformed-parameter");
        SERVER.get("/v1/watch?values=perhaps").problem(400, "malformed-parameter");
        SERVER.get("/v1/watch?prefx=a").problem(400, "unknown-parameter");
    }

    @Test
    void limitsTheNumberOfWatchers() {
        try (EventStreamClient a = ready("/v1/watch");
                EventStreamClient b = ready("/v1/watch");
                EventStreamClient c = ready("/v1/watch")) {
            SERVER.get("/v1/watch").problem(503, "overloaded");
            SERVER.get("/v1/kv/a?wait=100ms").problem(503, "overloaded");
            SERVER.put("/v1/kv/a", "1");
            for (EventStreamClient each : new EventStreamClient[] {a, b, c}) {
                assertEquals("a", put(each).getString("key"));
            }
        }
    }

    @Test
    void returns503WithoutAMap() {
        SERVER.leaders.map = Optional.empty();
        try {
            SERVER.get("/v1/watch").is(503);
        } finally {
            SERVER.leaders.map = Optional.of(FakeAdminCluster.MAP);
        }
    }

    @Test
    void sendsKeepAlives() {
        try (EventStreamClient client = ready("/v1/watch")) {
            assertEquals(": alive", client.until(":"));
        }
    }

    @Test
    void headLeavesNoSubscription() {
        SERVER.head("/v1/watch").is(200).has("content-type", "text/event-stream");
    }

    @Test
    void endsOnlyTheStreamOfASlowReader() {
        String value = "x".repeat(60_000);
        try (EventStreamClient slow = ready("/v1/watch?values=true");
                EventStreamClient quick = ready("/v1/watch")) {
            int written = 0;
            while (SERVER.hub().watchers() == 2) {
                SERVER.put("/v1/kv/k" + written, value).is(201);
                assertEquals("k" + written, put(quick).getString("key"));
                written++;
            }
            int received = 0;
            String block = slow.next().orElseThrow();
            for (; block.startsWith("event: put"); block = slow.next().orElseThrow()) {
                assertEquals("k" + received++, data(block, "put").getString("key"), "without a hole");
            }
            assertEquals("slow", data(block, "end").getString("reason"));
            assertEquals(Optional.empty(), slow.next());
            assertTrue(received < written, "the rest was dropped");
            try (EventStreamClient again = SERVER.watch("/v1/watch", "Last-Event-ID: " + slow.lastId())) {
                again.until("event: ready\ndata: {\"resumed\":true}");
            }
        }
    }

    @Test
    void aNodeThatIsNotReadySendsItsWatchersAway() {
        try (RawHttpClient stream = SERVER.connect().send(HttpTestServer.request("GET", "/v1/watch", new byte[0]));
                RawHttpClient poll =
                        SERVER.connect().send(HttpTestServer.request("GET", "/v1/kv/a?wait=30s", new byte[0]));
                EventStreamClient client = ready("/v1/watch")) {
            awaitThat(() -> SERVER.hub().watchers() == 3);
            SERVER.backend.ready = false;

            poll.read().problem(503, "unavailable").has("connection", "close");
            assertTrue(poll.isClosedByServer());
            SERVER.get("/v1/kv/a").has("connection", "close");
            JsonObject end = data(client.next().orElseThrow(), "end");
            assertEquals("unavailable", end.getString("reason"));
            assertTrue(end.getString("detail").contains("No map has been seen yet."), end::encode);
            stream.readHead().is(200).has("connection", "close");
            assertEquals(Optional.empty(), stream.readStatus(), "the node closes the connection");

            SERVER.get("/v1/watch").problem(503, "unavailable");
            SERVER.get("/v1/kv/a?wait=30s").problem(503, "unavailable");
            RawHttpResponse forBrowser = SERVER.get("/v1/watch", "Accept: text/event-stream");
            forBrowser.is(200).has("content-type", "text/event-stream");
            assertEquals("retry: 1000\n\nevent: end\ndata: " + end.encode() + "\n\n", forBrowser.text());
        } finally {
            SERVER.backend.ready = true;
        }
        ready("/v1/watch").close();
    }

    @Test
    void sendsEndOnShutdown() {
        try (HttpTestServer stopping = new HttpTestServer()) {
            EventStreamClient client = stopping.watch("/v1/watch");
            client.until("event: ready");
            stopping.run(stopping.hub()::close);
            assertEquals("stopping", data(client.next().orElseThrow(), "end").getString("reason"));
            assertEquals(Optional.empty(), client.next());
        }
    }
}
