package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.trivet.api.UndoPlan;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchRetryTest extends ScriptedClientFixture {
    private static final JsonObject DELETED = JsonObject.of("status", 204);
    private static final JsonObject TOO_OLD = failed(400, "idempotency-key-too-old");

    private static JsonObject failed(int status, String type) {
        return JsonObject.of("status", status, "problem", ScriptedNode.problemJson(status, type));
    }

    private static Handler<HttpServerRequest> results(Object... results) {
        return ScriptedNode.status(
                200, JsonObject.of("results", JsonArray.of(results)).encode());
    }

    private static List<String> sent(ScriptedNode node, String field) {
        return node.bodies.stream()
                .flatMap(body -> body.toJsonObject().getJsonArray("operations").stream())
                .map(operation -> ((JsonObject) operation).getString(field))
                .toList();
    }

    private Map<Integer, TrivetException> delete(ScriptedNode node, List<String> keys) {
        Batch batch = clientOf(node).batch();
        keys.forEach(batch::delete);
        return batch.execute().await();
    }

    @Test
    void retriesAnOperationBeforeItsSuccessor() {
        ScriptedNode node = node(
                results(failed(504, "outcome-unknown"), DELETED, TOO_OLD), results(DELETED, DELETED), results(DELETED));
        assertEquals(Map.of(), delete(node, List.of("a", "a", "b", "c")));
        assertEquals(List.of("a", "b", "c", "a", "c", "a"), sent(node, "key"));
        List<String> keys = sent(node, "idempotency_key");
        assertEquals(List.of(0, 1, 2, 0, 4, 5), keys.stream().map(keys::indexOf).toList());
    }

    @Test
    void skipsTheSuccessorsOfAnUnknownWrite() {
        Map<Integer, TrivetException> failures =
                delete(node(ScriptedNode.DISCONNECT, results(TOO_OLD, DELETED)), List.of("a", "a", "b"));
        assertEquals(Set.of(0, 1), failures.keySet());
        assertInstanceOf(OutcomeUnknownException.class, failures.get(0));
        assertEquals(
                "skipped",
                assertInstanceOf(NotDoneException.class, failures.get(1)).type());
    }

    @Test
    void aFailedUndoIsUnknownOnlyIfAKeyMayBeWritten() {
        JsonObject full = failed(507, "disk-full");
        JsonObject changed = failed(412, "precondition-failed");
        var allChanged = results(Collections.nCopies(250, changed).toArray());
        var allWritten = results(Collections.nCopies(250, DELETED).toArray());
        assertThrows(NotDoneException.class, () -> undo(2, node(results(changed, full))));
        assertThrows(NotDoneException.class, () -> undo(251, node(allChanged, results(full))));
        assertThrows(OutcomeUnknownException.class, () -> undo(2, node(results(full, DELETED))));
        assertThrows(OutcomeUnknownException.class, () -> undo(251, node(allWritten, results(full))));
        assertThrows(OutcomeUnknownException.class, () -> undo(1, node(ScriptedNode.DISCONNECT, results(full))));
    }

    private void undo(int keys, ScriptedNode node) {
        List<UndoPlan.Step> steps = IntStream.range(0, keys)
                .mapToObj(i ->
                        new UndoPlan.Step("k" + i, "delete", Optional.empty(), 1, 0, Instant.EPOCH, Optional.empty()))
                .toList();
        var onlyThisNode = new TrivetClientOptions(options).addAddress(node.url());
        TrivetClient.create(vertx, onlyThisNode)
                .undo(new UndoPlan(Optional.empty(), steps, false, List.of()), done -> {})
                .await();
    }

    @Test
    void splitsALargeBatch() {
        ScriptedNode node = node(results(Collections.nCopies(1_000, DELETED).toArray()), results(DELETED));
        assertEquals(
                Map.of(),
                delete(node, IntStream.range(0, 1_001).mapToObj(i -> "k" + i).toList()));
    }
}
