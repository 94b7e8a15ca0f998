package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ClusterStatus;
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

    @Test
    void readsAStatusWithUnknownFieldsAndValues() {
        String json = """
                {"later": {}, "map_version": 5000000000, "progress": {"later": 1, "done_per_second": 2}, "nodes": [
                 {"name": "a", "role": "later", "status": "UP", "later": []},
                 {"name": "b", "role": "worker", "status": "LATER", "database": "ok", "membership": "later"}]}""";
        ClusterStatus status =
                clientOf(node(ScriptedNode.status(200, json))).admin().status().await();
        assertEquals(5_000_000_000L, status.mapVersion());
        assertEquals(2, status.partitions().movesPerSecond());
        assertEquals(status.nodes().subList(1, 2), status.workers());
        assertFalse(status.worker("b").orElseThrow().isServing());
    }
}
