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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/**
 * Keys that are written before the upgrade, and then only read. Half of the samples have an expiry, and one is large.
 * The filler keys are small, and only make the databases large. {@code -Dkeys=1000000} sets their number.
 */
public final class OldKeys {
    private static final String SAMPLE_PREFIX = "stock/";
    private static final int SAMPLE_COUNT = 1_000;
    private static final int LARGE_BYTES = 900_000;

    private static final String FILLER_PREFIX = "filler/";
    private static final int FILLER_COUNT = Integer.getInteger("keys", 2_000);
    private static final int KEYS_PER_REQUEST = 1_000;

    private final List<KeyValue> written;

    public OldKeys(TrivetClient client) {
        write(client, SAMPLE_COUNT, (batch, i) -> {
            byte[] value = new byte[i == 0 ? LARGE_BYTES : i];
            new Random(i).nextBytes(value);
            WriteOptions options = new WriteOptions().setContentType("image/png");
            batch.put(
                    SAMPLE_PREFIX + i, Buffer.buffer(value), i % 2 == 0 ? options : options.setTtl(Duration.ofDays(1)));
        });
        client.put(SAMPLE_PREFIX + 1, "the second version").await();
        client.delete(SAMPLE_PREFIX + 2).await();
        written = read(client);
        assertEquals(SAMPLE_COUNT - 1, written.size());
        write(client, FILLER_COUNT, (batch, i) -> batch.put(fillerKey(i), fillerValue(i)));
    }

    private static void write(TrivetClient client, int count, ObjIntConsumer<Batch> put) {
        for (int first = 0; first < count; first += KEYS_PER_REQUEST) {
            Batch batch = client.batch();
            IntStream.range(first, Math.min(count, first + KEYS_PER_REQUEST)).forEach(i -> put.accept(batch, i));
            assertEquals(Map.of(), batch.execute().await());
        }
    }

    /** Skips the filler keys, because reading them can take long. */
    public void assertSamplesUnchanged(TrivetClient client) {
        assertEquals(written, assertSameContent(client));
    }

    /** Checks all keys, but ignores the ETags, which a restore changes. */
    public void assertRestored(TrivetClient client) {
        assertFillerComplete(client);
        assertSameContent(client);
    }

    public void assertFillerComplete(TrivetClient client) {
        AtomicInteger found = new AtomicInteger();
        PrefixPages.forEach(client, FILLER_PREFIX, entry -> {
            int number = found.getAndIncrement();
            assertEquals(fillerKey(number), entry.key());
            assertEquals(fillerValue(number), entry.text());
        });
        assertEquals(FILLER_COUNT, found.get());
    }

    /** Returns the samples that it has read. */
    private List<KeyValue> assertSameContent(TrivetClient client) {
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
        PrefixPages.forEach(client, SAMPLE_PREFIX, all::add);
        return all;
    }

    private static String fillerKey(int number) {
        return FILLER_PREFIX + "%09d".formatted(number);
    }

    private static String fillerValue(int number) {
        return "%0200d".formatted(number);
    }
}
