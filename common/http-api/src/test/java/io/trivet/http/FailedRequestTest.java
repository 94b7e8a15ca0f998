package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.OperationId;
import io.trivet.core.limit.LimitName;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.InMemoryWorkers.Behavior;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the responses to failed requests, and the effect of retrying them. */
class FailedRequestTest {
    private static final HttpTestServer SERVER = new HttpTestServer();

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
        SERVER.backend.holders = WorkerSet.of(0, 1, 2, 3);
        SERVER.backend.failure = Optional.empty();
    }

    private static String id(long millisAgo) {
        return OperationId.of(System.currentTimeMillis() - millisAgo, 1, millisAgo)
                .toString();
    }

    @Test
    void aRetryResolvesAnUnknownOutcome() {
        SERVER.workers.behavior = Behavior.APPLY_SILENTLY;
        RawHttpResponse lost = SERVER.post("/v1/kv/n?increment=1&timeout=300ms").problem(504, "outcome-unknown");
        assertEquals("unknown", lost.json().getString("outcome"));
        assertTrue(lost.json().getString("detail").contains("Idempotency-Key: " + lost.operation()));
        SERVER.workers.behavior = Behavior.HEALTHY;
        RawHttpResponse retried = SERVER.post("/v1/kv/n?increment=1", "Idempotency-Key: " + lost.operation());
        retried.is(201).hasBody("1").has("trivet-operation", lost.operation());
        SERVER.get("/v1/kv/n").hasBody("1");
    }

    @Test
    void anUnknownTouchSaysWhenItsTtlStarts() {
        SERVER.workers.behavior = Behavior.SILENT;
        RawHttpResponse lost = SERVER.post("/v1/kv/n?touch&ttl=1m&timeout=100ms");
        assertTrue(lost.is(504).json().getString("detail").endsWith("count the TTL from the first attempt."));
    }

    @Test
    void aReadIsNeverUnknown() {
        SERVER.workers.behavior = Behavior.SILENT;
        RawHttpResponse response = SERVER.get("/v1/kv/n?timeout=200ms").problem(503, "unavailable");
        response.has("retry-after", "1");
        assertEquals("not-done", response.json().getString("outcome"));
        assertFalse(response.operation().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/batch", "/v1/txn"})
    void aDeclinedRevertMentionsTheHistoryRule(String path) {
        SERVER.put("/v1/kv/a", "1").is(201);
        String revert = "{'operations':[{'op':'revert','key':'a','from':1,'to':0}]}".replace('\'', '"');
        String response = SERVER.call("POST", path, revert).json().encode();
        assertTrue(response.matches(".*precondition-failed.*has no history rule.*"), response);
    }

    @Test
    void anUnsentWriteIsNotDone() {
        SERVER.workers.behavior = Behavior.UNREACHABLE;
        RawHttpResponse response = SERVER.put("/v1/kv/a?timeout=200ms", "1").problem(503, "unavailable");
        response.has("retry-after", "1");
        assertEquals("not-done", response.json().getString("outcome"));
        assertTrue(response.json().getString("detail").contains("Nothing was changed"));
    }

    /** Released Java clients remove this text, up to a parenthesis, if another attempt may have been applied. */
    @ParameterizedTest
    @EnumSource(names = {"UNREACHABLE", "DOWN", "OVERLOADED"})
    void aRefusalKeepsTheWordingThatWriteCertaintyMatches(Behavior behavior) {
        SERVER.workers.behavior = behavior;
        String detail = SERVER.put("/v1/kv/a?timeout=200ms", "1").is(503).json().getString("detail");
        assertTrue(detail.matches(".*\\. Nothing was changed[^)]*"), detail);
    }

    @Test
    void failsFastWithoutAQuorum() {
        SERVER.workers.behavior = Behavior.DOWN;
        int sends = SERVER.workers.sends.get();
        for (RawHttpResponse response : new RawHttpResponse[] {SERVER.put("/v1/kv/a", "1"), SERVER.get("/v1/kv/a")}) {
            response.problem(503, "unavailable").has("retry-after", "1");
            assertEquals("not-done", response.json().getString("outcome"));
            assertTrue(response.json().getString("detail").contains("majority"));
        }
        assertEquals(sends, SERVER.workers.sends.get());
    }

    /** The client should try another node instead of waiting. */
    @Test
    void failsFastWithoutAMap() {
        SERVER.workers.behavior = Behavior.SILENT;
        SERVER.cluster.map = Optional.empty();
        SERVER.put("/v1/kv/a?timeout=30s", "1").problem(503, "unavailable").has("retry-after", "1");
        SERVER.get("/v1/kv/a?timeout=30s").problem(503, "unavailable").has("retry-after", "1");
        SERVER.cluster.map = Optional.of(FakeAdminCluster.MAP);
    }

    @Test
    void namesTheLimitThatHasRefusedAWorkersPartOfARequest() {
        SERVER.workers.behavior = InMemoryWorkers.Behavior.OVERLOADED;
        String body = """
                {"operations": [{"op": "delete", "key": "a"}, {"op": "delete", "key": "b"}]}""";
        JsonObject transaction = SERVER.call("POST", "/v1/txn?timeout=200ms", body)
                .problem(503, "overloaded")
                .json();
        JsonObject item = SERVER.call("POST", "/v1/batch?timeout=200ms", body)
                .json()
                .getJsonArray("results")
                .getJsonObject(0);

        assertEquals("leader-operations", transaction.getString("limit"));
        assertEquals("leader-operations", item.getJsonObject("problem").getString("limit"));
    }

    @Test
    void namesTheLimitThatHasRefusedAList() {
        SERVER.backend.gate = () -> Future.failedFuture(new UnavailableException(LimitName.RPC_REQUESTS.reached()));
        try {
            assertEquals(
                    "rpc-requests",
                    SERVER.get("/v1/kv").problem(503, "overloaded").json().getString("limit"));
        } finally {
            SERVER.backend.gate = Future::succeededFuture;
        }
    }

    @Test
    void reportsOverloadedWorkers() {
        SERVER.workers.behavior = Behavior.OVERLOADED;
        SERVER.put("/v1/kv/a?timeout=200ms", "1").problem(503, "overloaded").has("retry-after", "1");
        SERVER.get("/v1/kv/a?timeout=200ms").problem(503, "overloaded");
    }

    @Test
    void responsesIncludeTheIdempotencyKey() {
        for (RawHttpResponse response : new RawHttpResponse[] {
            SERVER.put("/v1/kv/a", "1"),
            SERVER.get("/v1/kv/a"),
            SERVER.get("/v1/kv/b"),
            SERVER.put("/v1/kv/a", "1", "If-None-Match: *"),
            SERVER.delete("/v1/kv/b"),
        }) {
            assertEquals(7, UUID.fromString(response.operation()).version());
        }
    }

    @Test
    void aRetryIsAppliedOnce() {
        String key = "Idempotency-Key: " + id(0);
        RawHttpResponse first = SERVER.post("/v1/kv/n?increment=2", key).is(201).hasBody("2");
        SERVER.post("/v1/kv/n?increment=2&timeout=1s", key).is(201).hasBody("2").has("etag", first.etag());
        SERVER.post("/v1/kv/n?increment=2", key.replace(": ", ": \"") + "\"")
                .is(201)
                .hasBody("2");
        SERVER.get("/v1/kv/n").hasBody("2");
    }

    @Test
    void rejectsAReusedIdempotencyKey() {
        String key = "Idempotency-Key: " + id(0);
        SERVER.put("/v1/kv/a", "1", key, "Content-Type: text/plain").is(201);
        SERVER.put("/v1/kv/a", "2", key, "Content-Type: text/plain").problem(422, "idempotency-key-reused");
        SERVER.put("/v1/kv/a", "1", key, "Content-Type: text/css").problem(422, "idempotency-key-reused");
        SERVER.put("/v1/kv/a?ttl=1h", "1", key, "Content-Type: text/plain").problem(422, "idempotency-key-reused");
        SERVER.put("/v1/kv/a", "1", key, "Content-Type: text/plain", "If-Match: *")
                .is(422);
        SERVER.delete("/v1/kv/a", key).problem(422, "idempotency-key-reused");
        SERVER.get("/v1/kv/a").hasBody("1").has("trivet-version", "1");
    }

    @Test
    void recognizesARetryThroughAnotherApi() {
        String key = "Idempotency-Key: " + id(0);
        SERVER.put("/kv/a", "{\"value\":\"x\"}", key).is(201);
        SERVER.put("/v1/kv/a", "x", key, "Content-Type: text/plain").is(201);
        SERVER.put("/api/kv/a", "x", key).is(201);
        SERVER.get("/v1/kv/a").has("trivet-version", "1");
    }

    @Test
    void aRetryRepeatsAFailedPrecondition() {
        String key = "Idempotency-Key: " + id(0);
        SERVER.put("/v1/kv/a", "1", key, "If-Match: *").is(412);
        SERVER.put("/v1/kv/a", "2").is(201);
        SERVER.put("/v1/kv/a", "1", key, "If-Match: *").is(412);
        SERVER.get("/v1/kv/a").hasBody("2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1",
                "",
                "0190163d-8694-739b-aea5-966c26f8ad9",
                "0190163d8694739baea5966c26f8ad91",
                "f81d4fae-7dec-41d0-8765-00a0c91e6bf6",
                "0190163d-8694-739b-2ea5-966c26f8ad91",
                "0190163g-8694-739b-aea5-966c26f8ad91",
                "{0190163d-8694-739b-aea5-966c26f8ad91}",
            })
    void idempotencyKeysMustBeVersion7Uuids(String id) {
        RawHttpResponse response =
                SERVER.put("/v1/kv/a", "1", "Idempotency-Key: " + id).problem(400, "malformed-idempotency-key");
        assertTrue(response.json().getString("detail").contains("version 7"));
    }

    @Test
    void idempotencyKeysMustBeRecent() {
        SERVER.put("/v1/kv/a", "1", "Idempotency-Key: " + id(40_000)).problem(400, "idempotency-key-too-old");
        SERVER.put("/v1/kv/a", "1", "Idempotency-Key: " + id(-90_000)).problem(400, "idempotency-key-from-the-future");
        SERVER.put("/v1/kv/a", "1", "Idempotency-Key: " + id(20_000)).is(201);
        SERVER.put("/v1/kv/a", "1", "Idempotency-Key: " + id(0), "Idempotency-Key: " + id(1))
                .is(400);
    }

    @Test
    void acksAllWaitsForAllReplicas() {
        SERVER.put("/v1/kv/a?acks=all", "1").is(201).has("trivet-replicas", "3/3");
        SERVER.backend.holders = WorkerSet.of(0, 1, 2, 3).minus(WorkerSet.of(replica("a")));
        SERVER.put("/v1/kv/a?acks=all", "2").is(200).has("trivet-replicas", "2/3");
        SERVER.post("/v1/kv/n?increment=1&acks=all").is(201);
        SERVER.put("/v1/kv/a", "3").is(200).hasNo("trivet-replicas");
        SERVER.put("/v1/kv/a?acks=2", "3").problem(400, "malformed-parameter");
        SERVER.delete("/v1/kv/a?acks=all").problem(400, "unknown-parameter");
    }

    @Test
    void internalErrorsLeakNoDetailsAndFailNoCommittedWrite() {
        SERVER.backend.failure = Optional.of(new IllegalStateException("made by a test"));
        RawHttpResponse response = SERVER.get("/v1/kv").problem(500, "internal-error");
        assertEquals("unknown", response.json().getString("outcome"));
        assertFalse(response.text().contains("made by a test"));
        SERVER.put("/v1/kv/a?acks=all", "1").is(201).has("trivet-replicas", "0/3");
        SERVER.put("/kv/a", "{\"value\":1}").is(200);
    }

    private static int replica(String key) {
        String name = SERVER.get("/v1/mapping?key=" + key).json().getString("preferred_leader");
        return Integer.parseInt(name.substring(1)) - 1;
    }
}
