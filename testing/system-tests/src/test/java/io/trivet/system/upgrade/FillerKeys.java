package io.trivet.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.client.Batch;
import io.trivet.client.TrivetClient;
import io.trivet.system.support.PrefixPages;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Small keys that only make the databases large. {@code -Dkeys=1000000} sets their number. */
public final class FillerKeys {

    private static final String PREFIX = "filler/";
    private static final int COUNT = Integer.getInteger("keys", 2_000);
    private static final int KEYS_PER_REQUEST = 1_000;

    private FillerKeys() {}

    public static void write(TrivetClient client) {
        for (int first = 0; first < COUNT; first += KEYS_PER_REQUEST) {
            Batch batch = client.batch();
            IntStream.range(first, Math.min(COUNT, first + KEYS_PER_REQUEST)).forEach(i -> batch.put(key(i), value(i)));
            assertEquals(Map.of(), batch.execute().await());
        }
    }

    public static void assertComplete(TrivetClient client) {
        AtomicInteger found = new AtomicInteger();
        PrefixPages.forEach(client, PREFIX, entry -> {
            int number = found.getAndIncrement();
            assertEquals(key(number), entry.key());
            assertEquals(value(number), entry.text());
        });
        assertEquals(COUNT, found.get());
    }

    private static String key(int number) {
        return PREFIX + "%09d".formatted(number);
    }

    private static String value(int number) {
        return "%0200d".formatted(number);
    }
}
