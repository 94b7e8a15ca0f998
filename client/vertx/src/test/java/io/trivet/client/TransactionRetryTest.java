package io.trivet.client;

import static io.trivet.client.ScriptedNode.DISCONNECT;
import static io.trivet.client.ScriptedNode.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.FailedCondition;
import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TransactionResult;
import io.trivet.api.WriteOptions;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TransactionRetryTest extends ScriptedClientFixture {
    private static final String HEADER = "Idempotency-Key";
    private static final JsonObject ABSENT = JsonObject.of("status", 404);
    private static final JsonObject DELETED = JsonObject.of("status", 204);
    private static final JsonObject UNKNOWN = JsonObject.of();
    private static final Handler<HttpServerRequest> TOO_OLD = problem(400, "idempotency-key-too-old");

    private static Handler<HttpServerRequest> results(boolean replayed, Object... results) {
        return ScriptedNode.status(
                200,
                JsonObject.of("replayed", replayed, "results", JsonArray.of(results))
                        .encode());
    }

    private Transaction transaction(ScriptedNode node) {
        return clientOf(node)
                .transaction()
                .ifPresent("b")
                .ifAbsent("d")
                .get("a")
                .delete("b")
                .delete("c");
    }

    @Test
    void aReplayTellsUnknownFromAbsent() {
        ScriptedNode node = node(DISCONNECT, problem(504, "outcome-unknown"), results(true, UNKNOWN, DELETED, UNKNOWN));
        TransactionResult result = transaction(node).commit().await();

        assertEquals(
                List.of(UUID.fromString(node.calls.get(2).getHeader(HEADER)).toString()), node.distinct(HEADER));
        assertEquals(1, Set.copyOf(node.bodies).size());
        assertTrue(result.replayed() && result.hasWriteResult("b") && result.deleted("b"));
        assertFalse(result.hasWriteResult("c"));
        assertThrows(IllegalStateException.class, () -> result.get("a"));
        assertThrows(IllegalStateException.class, () -> result.deleted("c"));
        assertThrows(IllegalArgumentException.class, () -> result.get("b"));
    }

    @Test
    void eachAttemptHasTheFencingNumber() {
        ScriptedNode node = node(DISCONNECT, results(true, DELETED));
        clientOf(node)
                .transaction()
                .ifHeld("locks/a", new UUID(0, 1), 7)
                .delete("b")
                .commit()
                .await();

        assertEquals(
                List.of(true, true),
                node.bodies.stream()
                        .map(body -> body.toString().contains("\"fencing_number\":7"))
                        .toList());
    }

    @Test
    void replacesARejectedKeyIfNothingWasApplied() {
        ScriptedNode node = node(problem(503, "unavailable"), TOO_OLD, results(false, ABSENT, DELETED, ABSENT));
        assertEquals(Optional.empty(), transaction(node).commit().await().get("a"));
        assertEquals(2, node.distinct(HEADER).size());
    }

    @Test
    void keepsARejectedKeyAfterALostResponse() {
        ScriptedNode node = node(DISCONNECT, TOO_OLD, results(true, UNKNOWN, DELETED, DELETED));
        Transaction transaction = transaction(node);
        UUID key = assertThrows(OutcomeUnknownException.class, transaction.commit()::await)
                .idempotencyKey()
                .orElseThrow();
        transaction.commit(new WriteOptions().setIdempotencyKey(key)).await();
        assertEquals(List.of(key.toString()), node.distinct(HEADER));
    }

    @Test
    void anUnknownOutcomeLeavesOutTheVerdictOnOneAttempt() {
        JsonObject refusal = ScriptedNode.problemJson(503, "unavailable")
                .put("detail", "No quorum. Nothing was changed by this request. Retry it.");
        options.setTimeout(Duration.ofMillis(400));
        ScriptedNode node = node(ScriptedNode.status(503, refusal.encode()));
        Transaction transaction = transaction(node);
        WriteOptions sentBefore = new WriteOptions().setIdempotencyKey(UUID.randomUUID());
        awaitThat(() -> assertThrows(OutcomeUnknownException.class, transaction.commit(sentBefore)::await)
                .getMessage()
                .endsWith(node.url() + " (No quorum.)."));
    }

    @Test
    void aFailedConditionEndsTheDoubt() {
        JsonObject declined = ScriptedNode.problemJson(412, "precondition-failed")
                .put("failed_condition", 1)
                .put("replayed", true)
                .put("results", JsonArray.of(UNKNOWN, UNKNOWN, UNKNOWN));
        Transaction transaction = transaction(node(DISCONNECT, ScriptedNode.status(412, declined.encode())));
        ConditionFailedException failure = assertThrows(ConditionFailedException.class, transaction.commit()::await);

        FailedCondition failed = failure.condition().orElseThrow();
        assertEquals(List.of(1, "d"), List.of(failed.index(), failed.key()));
        assertThrows(IllegalStateException.class, () -> failed.reads().get("a"));
        assertThrows(IllegalStateException.class, failure::currentEtag);
    }

    @Test
    void aMalformedResponseLeavesDoubt() {
        ScriptedNode node = node(results(false, UNKNOWN, DELETED, DELETED), problem(403, "key-not-allowed"));
        assertThrows(OutcomeUnknownException.class, transaction(node).commit()::await);
    }

    @Test
    void aReadIsNeverInDoubt() {
        ScriptedNode node = node(DISCONNECT, problem(403, "key-not-allowed"), DISCONNECT, results(false, ABSENT));
        TrivetClient client = clientOf(node);
        assertThrows(NotDoneException.class, client.transaction().get("a").commit()::await);
        assertEquals(Map.of(), client.getAll(List.of("a", "a")).await());
        assertEquals(Map.of(), client.getAll(List.of()).await());
        assertEquals(4, node.calls.size());
        node.distinct(HEADER).forEach(header -> assertNull(header));
    }

    @Test
    void rejectsOptionsThatItWouldIgnore() {
        Transaction transaction = transaction(node(DISCONNECT));
        for (WriteOptions options : List.of(
                new WriteOptions().setIfAbsent(),
                new WriteOptions().setIfMatch("*"),
                new WriteOptions().setAcksAll(true),
                new WriteOptions().setIdempotencyKey(UUID.randomUUID()).setTtl(Duration.ofHours(1)))) {
            assertThrows(IllegalArgumentException.class, () -> transaction.put("e", "1", options));
            assertThrows(IllegalArgumentException.class, () -> transaction.commit(options));
        }
    }
}
