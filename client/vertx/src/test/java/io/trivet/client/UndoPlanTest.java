package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.api.NotDoneException;
import io.trivet.api.UndoPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

class UndoPlanTest extends ScriptedClientFixture {
    private static final String SPLIT =
            "A transaction wrote 2 keys, but the undo covers only 1 of them. It leaves out ";

    /** The pages can come from different nodes, and a restarted node has forgotten the jump. */
    @Test
    void anUndoNeedsForceIfOnePageReportsAJumpOfTheClocks() {
        String first = """
                {"steps": [], "to": "2030-01-31T12:00:00Z", "time_unclear": true, "next": "YQ"}""";
        String last = """
                {"steps": [], "to": "2030-01-31T12:00:00Z"}""";
        TrivetClient client = clientOf(node(ScriptedNode.status(200, first), ScriptedNode.status(200, last)));
        UndoPlan plan = client.planUndo("a", true, "10m").await();

        NotDoneException refusal = assertThrows(NotDoneException.class, client.undo(plan, done -> {})::await);

        assertEquals("inconsistent-undo", refusal.type());
        assertEquals(List.of(), client.undo(plan.forced(), done -> {}).await());
    }

    @Test
    void aSplitTransactionNamesTheKeyThatTheUndoSkips() {
        assertEquals(List.of(SPLIT + "'b'."), warningsOf(step("a", "restore"), step("b", "skip")));
    }

    /** A history does not list the other keys of a transaction, so the client cannot know a key outside the plan. */
    @Test
    void aSplitTransactionNamesACoveredKeyIfThePlanLacksTheOther() {
        assertEquals(List.of(SPLIT + "a key that was written together with 'a'."), warningsOf(step("a", "restore")));
    }

    private static String step(String key, String action) {
        return """
                {"key": "%s", "action": "%s", "from": 2, "to": 1, "changed_at": "2030-01-31T12:00:00Z",
                 "transactions": [{"id": "t", "writes": 2}]}""".formatted(key, action);
    }

    private List<String> warningsOf(String... steps) {
        TrivetClient client = clientOf(node(ScriptedNode.status(200, "{\"steps\": " + List.of(steps) + "}")));
        return client.planUndo("", true, "10m").await().warnings();
    }
}
