package io.trivet.core.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteReaderTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 1, 127, 128, 16_383, 16_384, 1L << 62, Long.MAX_VALUE, Long.MIN_VALUE, -1})
    void numbersRoundTrip(long value) {
        ByteWriter out = new ByteWriter();
        out.writeVarint(value);
        out.writeExpiry(value);
        out.writeFixed(value);
        out.writeFixed((int) value);

        ByteReader in = new ByteReader(out.toByteArray());
        assertEquals(value, in.readVarint());
        assertEquals(value, in.readExpiry());
        assertEquals(value, in.readFixedLong());
        assertEquals((int) value, in.readFixedInt());
        in.requireEnd();
    }

    @Test
    void smallNumbersAndNeverTakeOneByte() {
        ByteWriter out = new ByteWriter();
        out.writeVarint(127);
        out.writeExpiry(126);
        out.writeExpiry(Long.MAX_VALUE);
        out.writePartition(-1);

        assertEquals(4, out.length());
    }

    @Test
    void aNumberHasOneEncodingOnly() {
        assertMalformed(0x80, 0x00);
        assertMalformed(0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0x02);
        assertMalformed(0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0x81, 0x00);
    }

    private static void assertMalformed(int... octets) {
        byte[] bytes = new byte[octets.length];
        for (int i = 0; i < octets.length; i++) {
            bytes[i] = (byte) octets[i];
        }
        assertThrows(IllegalArgumentException.class, () -> new ByteReader(bytes).readVarint());
    }

    @Test
    void stringsRoundTripAndInvalidUtf8IsRejected() {
        ByteWriter out = new ByteWriter();
        List<String> texts = List.of("", "plain", "zo\u00eb", "\u6f22\u5b57", "\ud83d\ude00", "nul\u0000");
        texts.forEach(out::writeString);

        ByteReader in = new ByteReader(out.toByteArray());
        assertEquals(texts, texts.stream().map(text -> in.readString()).toList());
        ByteReader latin = new ByteReader(new byte[] {2, 'a', (byte) 0xE9});
        assertThrows(IllegalArgumentException.class, latin::readString);
    }

    @Test
    void rejectsACountLargerThanTheInput() {
        ByteWriter out = new ByteWriter();
        out.writeVarint(1_000_000_000);
        out.writeFixed(0L);

        assertThrows(
                IllegalArgumentException.class,
                () -> new ByteReader(out.toByteArray()).readList(1, ByteReader::readByte));
        assertThrows(IllegalArgumentException.class, () -> new ByteReader(out.toByteArray()).readBytes());
        assertThrows(IllegalArgumentException.class, () -> new ByteReader(out.toByteArray()).readString());
    }

    @Test
    void rejectsANegativeCount() {
        ByteWriter out = new ByteWriter();
        out.writeVarint(-1);

        assertThrows(IllegalArgumentException.class, () -> new ByteReader(out.toByteArray()).readBytes());
        assertThrows(
                IllegalArgumentException.class, () -> new ByteReader(out.toByteArray()).readVarint(Integer.MAX_VALUE));
    }

    @Test
    void resultsDoNotShareTheInputArray() {
        ByteWriter out = new ByteWriter();
        out.writeBytes(new byte[] {1, 2, 3});
        byte[] bytes = out.toByteArray();

        var read = new ByteReader(bytes).readBytes();
        bytes[1] = 9;

        assertEquals(1, read.array()[0]);
    }

    @Test
    void truncateDiscardsLaterBytes() {
        ByteWriter out = new ByteWriter();
        out.writeVarint(5);
        int before = out.length();
        out.writeBytes(new byte[5_000]);
        out.truncate(before);
        out.writeVarint(6);

        ByteReader in = new ByteReader(out.toByteArray());
        assertEquals(5, in.readVarint());
        assertEquals(6, in.readVarint());
        in.requireEnd();
    }

    /** Each read consumes at least one byte or fails, so random input cannot cause a long loop. */
    @Test
    void randomInputIsRejectedOrCanonical() {
        Random random = new Random(1);
        int rejected = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] garbage = new byte[random.nextInt(40)];
            random.nextBytes(garbage);
            rejected += CodecFuzzing.assertRejectedOrCanonical(garbage, ByteReaderTest::texts, ByteReaderTest::bytes)
                    ? 1
                    : 0;
        }
        assertTrue(rejected > 0);
        assertFalse(rejected == 20_000);
    }

    private static List<String> texts(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        List<String> texts = in.readList(1, ByteReader::readString);
        in.requireEnd();
        return texts;
    }

    private static byte[] bytes(List<String> texts) {
        ByteWriter out = new ByteWriter();
        out.writeList(texts, ByteWriter::writeString);
        return out.toByteArray();
    }
}
