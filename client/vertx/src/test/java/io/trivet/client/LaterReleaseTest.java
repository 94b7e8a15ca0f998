package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.vertx.core.Future;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that the client works with the additions of a later server. {@code ScriptedWatchIT} covers new events. */
class LaterReleaseTest extends ScriptedClientFixture {

    @Test
    void ignoresUnknownFields() {
        String results = """
                {"later": {}, "replayed": false, "results": [{"status": 204, "later": [1]}]}""";
        TrivetClient client = clientOf(node(ScriptedNode.status(200, results)));
        Batch batch = client.batch();
        Future<Boolean> deleted = batch.delete("a");

        assertEquals(Map.of(), batch.execute().await());
        assertTrue(deleted.await());
        assertTrue(client.transaction().delete("a").commit().await().deleted("a"));
    }

    @Test
    void treatsAnUnknownProblemByItsStatus() {
        ScriptedNode node = node(ScriptedNode.problem(503, "later-outage"), ScriptedNode.problem(409, "later-refusal"));

        NotDoneException refusal =
                assertThrows(NotDoneException.class, clientOf(node).put("a", "1")::await);

        assertEquals("later-refusal", refusal.type());
        assertEquals(2, node.calls.size());
    }
}
