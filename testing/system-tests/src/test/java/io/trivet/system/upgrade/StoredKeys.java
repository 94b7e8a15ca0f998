package io.trivet.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.api.KeyValue;
import io.trivet.api.WriteOptions;
import io.trivet.client.Batch;
import io.trivet.client.TrivetClient;
import io.trivet.system.support.PrefixPages;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Keys that are written before the upgrade, and then only read. Half of them have an expiry, and one is large. */
public final class StoredKeys {
    private static final String PREFIX = "stock/";
    private static final int COUNT = 1_000;
    private static final int LARGE_BYTES = 900_000;

    private final List<KeyValue> written;

    public StoredKeys(TrivetClient client) {
        Batch batch = client.batch();
        for (int i = 0; i < COUNT; i++) {
            byte[] value = new byte[i == 0 ? LARGE_BYTES : i];
            new Random(i).nextBytes(value);
            WriteOptions options = new WriteOptions().setContentType("image/png");
            batch.put(PREFIX + i, Buffer.buffer(value), i % 2 == 0 ? options : options.setTtl(Duration.ofDays(1)));
        }
        assertEquals(Map.of(), batch.execute().await());
        client.put(PREFIX + 1, "the second version").await();
        client.delete(PREFIX + 2).await();
        written = read(client);
        assertEquals(COUNT - 1, written.size());
    }

    public void assertUnchanged(TrivetClient client) {
        assertEquals(written, assertSameContent(client));
    }

    /** Ignores the ETags, which a restore changes. Returns the keys. */
    public List<KeyValue> assertSameContent(TrivetClient client) {
        List<KeyValue> found = read(client);
        assertEquals(written.size(), found.size());
        for (int i = 0; i < found.size(); i++) {
            assertEquals(content(written.get(i)), content(found.get(i)));
        }
        return found;
    }

    private static List<Object> content(KeyValue entry) {
        return List.of(
                entry.key(), Arrays.hashCode(entry.value()), entry.contentType(), entry.version(), entry.expiresAt());
    }

    private static List<KeyValue> read(TrivetClient client) {
        List<KeyValue> all = new ArrayList<>();
        PrefixPages.forEach(client, PREFIX, all::add);
        return all;
    }
}
