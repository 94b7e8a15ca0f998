package io.trivet.core.codec;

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
    void everyNumberComesBack(long value) {
        ByteWriter out = new ByteWriter();
        out.writeVarint(value);
        out.writeExpiry(value);
        out.writeFixed(value);
        out.writeFixed((int) value);

        ByteReader in = new ByteReader(out.writeBytes());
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
    void textComesBackAndOtherBytesAreNoText() {
        ByteWriter out = new ByteWriter();
        List<String> texts = List.of("", "plain", "zo\u00eb", "\u6f22\u5b57", "\ud83d\ude00", "nul\u0000");
        texts.forEach(out::writeString);

        ByteReader in = new ByteReader(out.writeBytes());
        assertEquals(texts, texts.stream().map(text -> in.readString()).toList());
        ByteReader latin = new ByteReader(new byte[] {2, 'a', (byte) 0xE9});
        assertThrows(IllegalArgumentException.class, latin::readString);
    }

    @Test
    void aCountIsHeldAgainstWhatIsThere() {
        ByteWriter out = new ByteWriter();
        out.writeVarint(1_000_000_000);
        out.writeFixed(0L);

        assertThrows(
                IllegalArgumentException.class,
                () -> new ByteReader(out.writeBytes()).readList(1, ByteReader::readByte));
        assertThrows(IllegalArgumentException.class, () -> new ByteReader(out.writeBytes()).readBytes());
        assertThrows(IllegalArgumentException.class, () -> new ByteReader(out.writeBytes()).readString());
    }

    @Test
    void aNegativeCountIsRefused() {
        ByteWriter out = new ByteWriter();
        out.writeVarint(-1);

        assertThrows(IllegalArgumentException.class, () -> new ByteReader(out.writeBytes()).readBytes());
        assertThrows(
                IllegalArgumentException.class, () -> new ByteReader(out.writeBytes()).readVarint(Integer.MAX_VALUE));
    }

    @Test
    void whatIsReadDoesNotShareTheArray() {
        ByteWriter out = new ByteWriter();
        out.writeBytes(new byte[] {1, 2, 3});
        byte[] bytes = out.writeBytes();

        var read = new ByteReader(bytes).readBytes();
        bytes[1] = 9;

        assertEquals(1, read.array()[0]);
    }

    @Test
    void aWriterTakesBackWhatItIsTold() {
        ByteWriter out = new ByteWriter();
        out.writeVarint(5);
        int before = out.length();
        out.writeBytes(new byte[5_000]);
        out.truncate(before);
        out.writeVarint(6);

        ByteReader in = new ByteReader(out.writeBytes());
        assertEquals(5, in.readVarint());
        assertEquals(6, in.readVarint());
        in.requireEnd();
    }

    /** Each reading takes at least a byte or fails, so no reading of rubbish goes on for long. */
    @Test
    void rubbishIsReadOrRefused() {
        Random random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] rubbish = new byte[random.nextInt(40)];
            random.nextBytes(rubbish);
            refused += CodecFuzzing.assertRejectedOrCanonical(rubbish, ByteReaderTest::texts, ByteReaderTest::bytes)
                    ? 1
                    : 0;
        }
        assertTrue(refused > 0);
        assertFalse(refused == 20_000);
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
        return out.writeBytes();
    }
}
