package io.trivet.core.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.KeyHash;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.WriteReply;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentCodecTest {
    @Test
    void whatIsEncodedIsDecoded() {
        RowSamples samples = new RowSamples(1);
        for (int i = 0; i < 5_000; i++) {
            RecentOperations recent = samples.recent();
            assertEquals(recent, RecentCodec.decodeRecentOperations(RecentCodec.encodeRecentOperations(recent)));
        }
    }

    @Test
    void nothingRememberedTakesThreeBytes() {
        assertEquals(3, RecentCodec.encodeRecentOperations(RecentOperations.NONE).length);
        assertEquals(
                RecentOperations.NONE,
                RecentCodec.decodeRecentOperations(RecentCodec.encodeRecentOperations(RecentOperations.NONE)));
    }

    @Test
    void whatIsAsInTheEntryBeforeIsLeftOut() {
        int one = RecentCodec.encodeRecentOperations(hot(1)).length;
        int fifty = RecentCodec.encodeRecentOperations(hot(50)).length;

        assertTrue(fifty - one <= 49 * 25, "49 more entries take " + (fifty - one) + " bytes");
    }

    /** Databases hold this format; if this test has to change, the format needs a new number. */
    @Test
    void theFormatDoesNotChange() {
        assertEquals(0x4E9AB4E08E9BA95AL, KeyHash.hash(RecentCodec.encodeRecentOperations(hot(3))));
    }

    @Test
    void everyTruncationIsRefused() {
        CodecFuzzing.assertTruncationsRejected(
                RecentCodec.encodeRecentOperations(hot(5)), RecentCodec::decodeRecentOperations);
    }

    @Test
    void anUnknownFormatIsRefused() {
        byte[] bytes = RecentCodec.encodeRecentOperations(hot(1));
        bytes[0] = 2;

        assertThrows(IllegalArgumentException.class, () -> RecentCodec.decodeRecentOperations(bytes));
    }

    @Test
    void damageIsRefusedOrMakesAnotherValue() {
        RowSamples samples = new RowSamples(2);
        Random random = new Random(3);
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = CodecFuzzing.mutate(RecentCodec.encodeRecentOperations(samples.recent()), random);
            CodecFuzzing.assertRejectedOrCanonical(
                    damaged, RecentCodec::decodeRecentOperations, RecentCodec::encodeRecentOperations);
        }
    }

    private static RecentOperations hot(int operations) {
        List<RecentOperations.Entry> recorded = IntStream.range(0, operations)
                .mapToObj(i -> new RecentOperations.Entry(
                        OperationId.of(1_700_000_000_000L + i, 7, 8),
                        i * 0x9E3779B9,
                        77,
                        new WriteReply(WriteReply.Kind.REPLACED, new Stamp(Ballot.of(3, 2, 1), 100 + i), 100 + i, 0)))
                .toList();
        return new RecentOperations(recorded, OperationId.of(1_600_000_000_000L, 5, 6));
    }
}
