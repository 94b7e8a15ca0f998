package io.trivet.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.client.Batch;
import io.trivet.client.TrivetClient;
import java.util.Map;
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
        int found = 0;
        ListOptions options = new ListOptions().setLimit(KEYS_PER_REQUEST);
        do {
            KeyPage page = client.list(PREFIX, options).await();
            for (KeyValue entry : page.entries()) {
                assertEquals(key(found), entry.key());
                assertEquals(value(found), entry.text());
                found++;
            }
            options.setAfter(page.next().orElse(null));
        } while (options.getAfter() != null);
        assertEquals(COUNT, found);
    }

    private static String key(int number) {
        return PREFIX + "%09d".formatted(number);
    }

    private static String value(int number) {
        return "%0200d".formatted(number);
    }
}
