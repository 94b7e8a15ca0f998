package io.trivet.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SettingTypeTest {
    private enum Colour {
        RED,
        GREEN
    }

    @ParameterizedTest
    @CsvSource({"300ms, 300", "6s, 6000", "1m, 60000", "2h, 7200000", "0ms, 0", "6 s, 6000"})
    void readsDurations(String text, long millis) {
        assertEquals(Duration.ofMillis(millis), SettingType.DURATION.parse(text));
    }

    @ParameterizedTest
    @CsvSource({"512B, 512", "64KiB, 65536", "4MiB, 4194304", "1GiB, 1073741824"})
    void readsSizes(String text, long bytes) {
        assertEquals(bytes, SettingType.SIZE.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "6", "s", "-6s", "6.5s", "6S", "6d", "99999999999999999999s", "999999999999999999h"})
    void rejectsInvalidDurations(String text) {
        assertThrows(IllegalArgumentException.class, () -> SettingType.DURATION.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "1KB", "1kib", "-1B", "999999999999999999GiB"})
    void rejectsInvalidSizes(String text) {
        assertThrows(IllegalArgumentException.class, () -> SettingType.SIZE.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", ":1", "a:", "a:0", "a:65536", "a:b"})
    void rejectsInvalidAddresses(String text) {
        assertThrows(IllegalArgumentException.class, () -> SettingType.HOST_PORT.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-a", "a-", "a.b", "a b", "ä", "a/b"})
    void rejectsInvalidNames(String text) {
        assertThrows(IllegalArgumentException.class, () -> SettingType.NAME.parse(text));
    }

    @Test
    void readsOtherTypes() {
        assertEquals("w1", SettingType.NAME.parse(" w1 "));
        assertEquals(new HostPort("::1", 5701), SettingType.HOST_PORT.parse("::1:5701"));
        assertEquals(URI.create("http://a:1/x"), SettingType.URL.parse("http://a:1/x"));
        assertEquals(true, SettingType.BOOLEAN.parse("True"));
        assertEquals(Colour.GREEN, SettingType.oneOf(Colour.class).parse("green"));
        assertEquals(List.of(), SettingType.listOf(SettingType.NAME).parse(","));
    }

    @Test
    void errorsNameTheAllowedValues() {
        IllegalArgumentException refused = assertThrows(
                IllegalArgumentException.class,
                () -> SettingType.oneOf(Colour.class).parse("blue"));
        assertEquals("is not red or green", refused.getMessage());
    }
}
