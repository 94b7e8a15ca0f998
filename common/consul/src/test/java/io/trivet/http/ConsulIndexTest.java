package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.RowStamp;
import io.trivet.core.sharing.SharedKeyRules;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests rule raise-indexes-of-keys. */
final class ConsulIndexTest extends ConsulFixture {
    @Test
    void aChangedKeyIsAboveTheLastIndexOfItsPrefix() {
        put("kv/p/a", "v");
        long last = index(get("kv/p/?recurse"));
        JsonObject written = put("txn", transaction(operation("set", "p/b")))
                .json()
                .getJsonArray("Results")
                .getJsonObject(0);
        long index = entry("p/b").getLong("ModifyIndex");
        assertTrue(index > last);
        assertEquals(index, written.getJsonObject("KV").getLong("ModifyIndex"));
        put("kv/p/b", "w");
        assertEquals(index, entry("p/b").getLong("CreateIndex"));
    }

    @Test
    void theIndexesOfLinkedSitesAreDistinctAndFitIntoJavaScript() {
        long local = indexWithFencingNumber(1);
        for (int plan : List.of(1, 511, 512, 1_535)) {
            long index = indexWithFencingNumber(SharedKeyRules.FIRST_HOME_NUMBER + plan * (1L << 40) + 1);
            assertTrue(index > index(get("kv/?recurse")) && index < 1L << 53, "plan " + plan);
            assertNotEquals(local, index);
        }
    }

    private long indexWithFencingNumber(long number) {
        KeyState.Content value = new KeyState.Content.Value(Bytes.EMPTY, "");
        server.workers.states.put(
                Bytes.utf8("k"),
                new KeyState(
                        value,
                        RowStamp.NONE,
                        1,
                        KeyState.NEVER,
                        server.workers.wallClock(),
                        KeyClock.of(number),
                        RecentOperations.NONE));
        return index(get("kv/k"));
    }
}
