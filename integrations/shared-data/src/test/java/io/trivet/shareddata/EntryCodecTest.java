package io.trivet.shareddata;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EntryCodecTest {
    private final EntryCodec strict = new EntryCodec(new FilteredSerializer(""));
    private final EntryCodec open = new EntryCodec(new FilteredSerializer("io.trivet.**;java.util.*"));

    @Test
    void keysAndValuesKeepTheirTypeAndContent() {
        Object[] samples = {
            "",
            "1",
            "~a:\0",
            "\ud800",
            '\udc00',
            '1',
            1,
            1L,
            0.1f,
            -0.0,
            Double.NaN,
            new byte[] {-1},
            new int[] {1},
            Buffer.buffer("1"),
            BigDecimal.TEN,
            Instant.EPOCH,
            new UUID(1, 2),
            JsonArray.of(1, null, 0.5)
        };
        assertArrayEquals(
                samples,
                Stream.of(samples).map(strict::encode).map(strict::decode).toArray());
        assertArrayEquals(
                samples,
                Stream.of(samples).map(strict::encodeKey).map(strict::decodeKey).toArray());
    }

    @Test
    void equalKeysHaveOneEncoding() {
        assertEquals(
                "object:{\"a\":[{\"x\":1,\"y\":2}],\"b\":3}",
                strict.encodeKey(JsonObject.of("b", 3.0, "a", List.of(JsonObject.of("y", 2L, "x", 1)))));
        assertEquals(open.encodeKey(new Pair("a", "a")), open.encodeKey(new Pair("a", new String("a"))));
    }

    @Test
    void valuesCompareByEqualsOrByBytes() {
        assertTrue(strict.equalTo(JsonObject.of("a", 1, "b", 2)).test(JsonObject.of("b", 2, "a", 1)));
        assertTrue(strict.equalTo(new byte[] {1}).test(new byte[] {1}));
        assertFalse(strict.equalTo(1).test(1L));
    }

    @Test
    void onlyAllowedClassesAreWrittenOrRead() {
        for (Object value : List.of(new Pair(1, 2), new ArrayList<>(List.of(new Pair(1, 2))), new OwnJson())) {
            Buffer stored = open.encode(value);
            assertThrows(IllegalArgumentException.class, () -> strict.encode(value));
            String message = assertThrows(IllegalArgumentException.class, () -> strict.decode(stored))
                    .getMessage();
            assertTrue(message.contains("rejects " + getClass().getName()), message);
        }
    }

    @Test
    void theDepthIsLimited() {
        Pair deep = Stream.iterate(new Pair(0, 0), inner -> new Pair(inner, 0))
                .skip(30)
                .findFirst()
                .orElseThrow();
        assertThrows(IllegalArgumentException.class, () -> open.encode(deep));
        EntryCodec raised = new EntryCodec(new FilteredSerializer("maxdepth=50;io.trivet.**"));
        assertEquals(deep, raised.decode(raised.encode(deep)));
    }

    private record Pair(Object left, Object right) implements Serializable {}

    public static final class OwnJson extends JsonObject {}
}
