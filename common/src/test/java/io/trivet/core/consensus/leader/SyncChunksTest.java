package io.trivet.core.consensus.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Stamp;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SyncChunksTest {
    private static final int KILO = 1 << 10;

    private static List<Integer> portions(int... sizes) {
        List<RowSummary> page = IntStream.range(0, sizes.length)
                .mapToObj(i ->
                        new RowSummary(Bytes.utf8("k" + i), new Stamp(Ballot.of(0, 1, 1), i), false, 0, 0, sizes[i]))
                .toList();
        List<List<Bytes>> portions = JoiningReplicaSync.splitIntoChunks(page);
        List<Bytes> all = portions.stream().flatMap(List::stream).toList();
        assertEquals(page.stream().map(RowSummary::key).toList(), all, "in order, and nothing is left out");
        return portions.stream().map(List::size).toList();
    }

    @Test
    void smallRowsTravelTogether() {
        assertEquals(
                List.of(256), portions(IntStream.generate(() -> 100).limit(256).toArray()));
        assertEquals(List.of(3), portions(0, 0, 256 * KILO));
    }

    @Test
    void largeOnesTravelAlone() {
        assertEquals(List.of(1, 1, 2), portions(1024 * KILO, 200 * KILO, 100 * KILO, 156 * KILO));
        assertEquals(List.of(1, 1), portions(1024 * KILO, 0));
    }

    @Test
    void anEmptyPageIsNoPortion() {
        assertEquals(List.of(), portions());
    }
}
