package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UndoAfterClockJumpTest {
    private static final long HOUR = 3_600_000;

    private final HttpTestServer server = new HttpTestServer().withAllWorkersUp();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void aPlanThatMissesAChangeFromClocksThatWereBehindSaysSo() {
        server.put("/v1/history-rules?prefix=a", "").is(200);
        server.workers.clockAhead.set(3 * HOUR);
        assertFalse(planForTheLast("10m").containsKey("time_unclear"));

        server.workers.clockAhead.set(2 * HOUR);
        server.clock.onCompared(-HOUR, false);
        server.put("/v1/kv/a1", "mistake").is(201);
        server.workers.clockAhead.set(3 * HOUR);
        server.clock.onCompared(0, false);

        JsonObject plan = planForTheLast("10m");
        assertEquals(JsonArray.of(), plan.getJsonArray("steps"));
        assertTrue(plan.getBoolean("time_unclear"));
    }

    private JsonObject planForTheLast(String duration) {
        return server.get("/v1/undo?prefix=a&to=" + duration).is(200).json();
    }
}
