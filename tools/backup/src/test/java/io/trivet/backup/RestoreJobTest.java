package io.trivet.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.backup.RestoreCounts.Fate;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestoreJobTest {
    @Test
    void leavesOutTheKeysOfLocksUnderAnyPrefix() {
        assertEquals(Optional.of(Fate.LOCKS), exclusion("shop/a", true, "application/vnd.trivet.lock"));
        assertEquals(Optional.of(Fate.LOCKS), exclusion("shedlock/job", true, "text/plain"));
        assertEquals(Optional.of(Fate.LOCKS), exclusion("shop/shedlock/job", true, "text/plain"));
        assertEquals(Optional.empty(), exclusion("unshedlock/job", true, "text/plain"));
        assertEquals(Optional.empty(), exclusion("shedlock/job", false, "text/plain"));
        assertEquals(Optional.empty(), exclusion("locks/a", true, "text/plain"));
    }

    @Test
    void leavesOutOnlyTheKeysThatEndWithTheirConsulSession() {
        String held = "application/octet-stream;consul-session=05c91633-563b-49bb-ba56-e290f9d3ab84";
        assertEquals(Optional.of(Fate.LOCKS), exclusion("a", false, held + ";consul-behavior=delete;consul-lock=1"));
        assertEquals(Optional.empty(), exclusion("a", false, held + ";consul-lock=1"));
        assertEquals(Optional.empty(), exclusion("a", false, "text/plain;consul-behavior=delete"));
    }

    @Test
    void leavesOutTheConsoleAndTheChosenPrefixes() {
        assertEquals(Optional.of(Fate.SKIPPED), exclusion("trivet-console/c1/0/1", true, "text/plain"));
        assertEquals(Optional.of(Fate.SKIPPED), exclusion("tmp/a", false, "text/plain", "x", "tmp/"));
    }

    @Test
    void anyUserOfTheCallerCanBeTheOperator() {
        JsonObject lead = user("operator", "shop/");
        JsonObject admin = user("operator", "");
        assertTrue(RestoreJob.isOperatorWithAllKeys(lead.copy().put("users", JsonArray.of(lead, admin))));
        assertFalse(RestoreJob.isOperatorWithAllKeys(lead.copy().put("users", JsonArray.of(lead, user("client", "")))));
        assertTrue(RestoreJob.isOperatorWithAllKeys(admin), "a node of version 1 sends no list");
    }

    private static JsonObject user(String role, String prefix) {
        return JsonObject.of("role", role, "read", JsonArray.of(prefix), "write", JsonArray.of(prefix));
    }

    private static Optional<Fate> exclusion(String key, boolean expires, String type, String... skip) {
        return RestoreJob.exclusion(key, type, expires, List.of(skip));
    }
}
