package io.trivet.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the formatting of HTTP dates. */
class HttpDateTest {
    private static final DateTimeFormatter REFERENCE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);
    private static final long YEAR_9999 = 253_402_300_799_999L;

    @Test
    void matchesTheRfcExample() {
        assertEquals("Sun, 06 Nov 1994 08:49:37 GMT", HttpDate.format(784_111_777_999L));
    }

    @Test
    void matchesDateTimeFormatter() {
        Random random = new Random(7);
        for (int i = 0; i < 10_000; i++) {
            long time = random.nextLong(YEAR_9999 + 1);
            assertEquals(REFERENCE.format(Instant.ofEpochMilli(time)), HttpDate.format(time));
        }
    }
}
