package io.trivet.benchmark.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class RecoveryProgressTest {
    private static RecoveryProgress parse(String status, String progress) {
        return RecoveryProgress.of(new JsonObject("""
                {"nodes": [{"name": "w1", "status": "DOWN"}, {"name": "w2", "status": "%s"}], "progress": %s}
                """.formatted(status, progress)), "w2");
    }

    @Test
    void considersOnlyTheLostWorker() {
        String underReplicated = "{\"moving\": 3, \"waiting\": 4, \"under_replicated\": 7}";
        assertFalse(parse("SUSPECT", underReplicated).isDeclaredDown());
        assertTrue(parse("DOWN", underReplicated).isDeclaredDown());
        assertEquals(7, parse("DOWN", underReplicated).pendingMoves());
    }

    @Test
    void declaredDownRequiresUnderReplicatedPartitions() {
        assertFalse(parse("DOWN", "{\"moving\": 0, \"waiting\": 0, \"under_replicated\": 0}")
                .isDeclaredDown());
    }

    @Test
    void fullyReplicatedRequiresNoMissingOrMovingReplicas() {
        assertTrue(parse("DOWN", "{\"moving\": 0, \"waiting\": 0, \"under_replicated\": 0}")
                .isFullyReplicated());
        assertFalse(parse("DOWN", "{\"moving\": 0, \"waiting\": 0, \"under_replicated\": 1}")
                .isFullyReplicated());
        assertFalse(parse("DOWN", "{\"moving\": 1, \"waiting\": 0, \"under_replicated\": 0}")
                .isFullyReplicated());
        assertFalse(parse("DOWN", "{\"moving\": 0, \"waiting\": 1, \"under_replicated\": 0}")
                .isFullyReplicated());
    }
}
