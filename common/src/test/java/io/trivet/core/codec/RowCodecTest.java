package io.trivet.core.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.VectorClock;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RowCodecTest {
    @Test
    void whatIsEncodedIsDecoded() {
        RowSamples samples = new RowSamples(1);
        for (int i = 0; i < 5_000; i++) {
            Row row = samples.row();
            assertEquals(row, decode(encode(row)));
        }
    }

    @Test
    void aPlainRowTakesLittleMoreThanItsValue() {
        Stamp stamp = new Stamp(Ballot.of(3, 2, 1), 100);
        KeyState.Content value = new KeyState.Content.Value(Bytes.of(new byte[100]), "");
        VectorClock clock = VectorClock.NONE.tick(VectorClock.LOCAL);
        KeyState state =
                new KeyState(value, stamp, 5, KeyState.NEVER, 1_700_000_000_000L, clock, RecentOperations.NONE);

        int length = encode(new Row(stamp, state)).length;

        assertTrue(length <= 125, "bytes: " + length);
    }

    @Test
    void everyTruncationIsRefused() {
        RowSamples samples = new RowSamples(2);
        for (int i = 0; i < 100; i++) {
            CodecFuzzing.assertTruncationsRejected(encode(samples.row()), RowCodecTest::decode);
        }
    }

    @Test
    void damageIsRefusedOrMakesAnotherRow() {
        RowSamples samples = new RowSamples(3);
        Random random = new Random(4);
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = CodecFuzzing.mutate(encode(samples.row()), random);
            CodecFuzzing.assertRejectedOrCanonical(damaged, RowCodecTest::decode, RowCodecTest::encode);
        }
    }

    @Test
    void anEtagThatCouldHaveBeenLeftOutIsRefused() {
        ByteWriter out = new ByteWriter();
        Stamp stamp = new Stamp(Ballot.of(1, 1, 1), 1);
        out.writeByte(0);
        out.writeStamp(stamp);
        out.writeStamp(stamp);

        String reason = assertThrows(IllegalArgumentException.class, () -> decode(out.writeBytes()))
                .getMessage();
        assertTrue(reason.contains("ETag"), reason);
    }

    private static byte[] encode(Row row) {
        ByteWriter out = new ByteWriter();
        RowCodec.write(out, row);
        return out.writeBytes();
    }

    private static Row decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        Row row = RowCodec.read(in);
        in.requireEnd();
        return row;
    }
}
