package io.trivet.client.impl.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyEvent;
import io.trivet.api.KeyEvent.Type;
import io.trivet.api.KeyValue;
import io.trivet.client.impl.key.StoredValue;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LargeValueFetcherTest {
    private final Map<String, KeyValue> stored = new HashMap<>();
    private final LargeValueFetcher fetcher =
            new LargeValueFetcher(key -> Future.succeededFuture(Optional.ofNullable(stored.get(key))));

    private static KeyEvent put(String key, int version) {
        JsonObject entry = JsonObject.of("key", key, "etag", "e" + version, "version", version, "size", 1);
        return new KeyEvent(Type.PUT, key, StoredValue.of(entry));
    }

    @Test
    void deletedKeysMakeRoomForKeysThatStillChange() {
        for (int i = 0; i < 1_100; i++) {
            String key = "key" + i;
            KeyEvent newer = put(key, 2);
            stored.put(key, newer.entry());
            assertEquals(Optional.of(newer), fetcher.resolve(put(key, 1)).result());
            stored.remove(key);
            KeyEvent deletion = new KeyEvent(Type.DELETE, key, null);
            assertEquals(Optional.of(deletion), fetcher.resolve(deletion).result());
        }
        assertTrue(fetcher.needsRead(new KeyEvent(Type.DELETE, "key1098", null)), "Recent deletions must stay.");
    }
}
