package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.api.NotDoneException;
import io.trivet.api.UndoPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

class UndoPlanTest extends ScriptedClientFixture {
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
}
