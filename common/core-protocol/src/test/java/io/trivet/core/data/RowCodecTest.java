package io.trivet.core.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowCodecTest {
    @Test
    void randomSamplesRoundTrip() {
        RowSamples samples = new RowSamples(1);
        for (int i = 0; i < 5_000; i++) {
            Row row = samples.row();
            assertEquals(row, decode(RowCodec.pack(row)));
        }
    }

    @Test
    void aPlainRowTakesLittleMoreThanItsValue() {
        RowStamp stamp = new RowStamp(Ballot.of(3, 2, 1), 100);
        KeyState.Content value = new KeyState.Content.Value(Bytes.of(new byte[100]), "");
        KeyClock clock = KeyClock.of(1);
        KeyState state =
                new KeyState(value, stamp, 5, KeyState.NEVER, 1_700_000_000_000L, clock, RecentOperations.NONE);

        int length = RowCodec.pack(new Row(stamp, state)).length;

        assertTrue(length <= 125, "bytes: " + length);
    }

    @Test
    void rejectsTruncatedInput() {
        RowSamples samples = new RowSamples(2);
        for (int i = 0; i < 100; i++) {
            CodecFuzzing.assertTruncationsRejected(RowCodec.pack(samples.row()), RowCodecTest::decode);
        }
    }

    @Test
    void corruptInputIsRejectedOrCanonical() {
        RowSamples samples = new RowSamples(3);
        Random random = new Random(4);
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = CodecFuzzing.mutate(RowCodec.pack(samples.row()), random);
            CodecFuzzing.assertRejectedOrCanonical(damaged, RowCodecTest::decode, RowCodec::pack);
        }
    }

    @Test
    void rejectsARedundantEtag() {
        ByteWriter out = new ByteWriter();
        RowStamp stamp = new RowStamp(Ballot.of(1, 1, 1), 1);
        out.writeByte(0);
        out.writeStamp(stamp);
        out.writeStamp(stamp);

        String reason = assertThrows(IllegalArgumentException.class, () -> decode(out.toByteArray()))
                .getMessage();
        assertTrue(reason.contains("ETag"), reason);
    }

    private static Row decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        Row row = RowCodec.read(in);
        in.requireEnd();
        return row;
    }

    @Test
    void omitsRepeatedBallotsAndGateways() {
        int one = pack(busyKey(1)).length;
        int fifty = pack(busyKey(50)).length;

        assertTrue(fifty - one <= 49 * 25, "49 more entries take " + (fifty - one) + " bytes");
    }

    private static byte[] pack(RecentOperations recent) {
        Row row = TestRows.entry("key", 1, 1, "value").row();
        return RowCodec.pack(new Row(row.stamp(), row.state().withRecentOperations(recent)));
    }

    private static RecentOperations busyKey(int operations) {
        List<RecentOperations.Entry> recorded = IntStream.range(0, operations)
                .mapToObj(i -> new RecentOperations.Entry(
                        OperationId.of(1_700_000_000_000L + i, 7, 8),
                        i * 0x9E3779B9,
                        77,
                        new WriteReply(
                                WriteReply.Kind.REPLACED, new RowStamp(Ballot.of(3, 2, 1), 100 + i), 100 + i, 0, 0)))
                .toList();
        return new RecentOperations(recorded, OperationId.of(1_600_000_000_000L, 5, 6));
    }
}
