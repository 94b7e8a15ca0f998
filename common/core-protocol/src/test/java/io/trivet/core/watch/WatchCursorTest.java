package io.trivet.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.topology.ClusterMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchCursorTest {
    private static WatchCursor positions(int partitions) {
        Random random = new Random(1);
        Map<Integer, WatchPosition> each = new TreeMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            Ballot ballot = Ballot.of(random.nextInt(20), 1 + random.nextInt(20), random.nextInt(7));
            each.put(partition, new WatchPosition(ballot, random.nextInt(1_000_000)));
        }
        return new WatchCursor(-77, partitions, each);
    }

    @Test
    void roundTrips() {
        WatchCursor some = positions(128);
        String text = some.encode();
        assertEquals(Optional.of(some), WatchCursor.decode(text, 128));
        assertTrue(text.length() < 1_500, () -> text.length() + " characters");
    }

    @Test
    void anIncompleteCursorHasNoId() {
        WatchCursor all = positions(3);
        Map<Integer, WatchPosition> some = new TreeMap<>(all.positions());
        some.remove(1);
        assertEquals("", new WatchCursor(1, 3, some).encode());
    }

    @Test
    void aCursorTooLargeForAHeaderHasNoId() {
        assertEquals("", positions(8_000).encode());
        assertEquals("", positions(70_000).encode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "17", "AAAA", "not base64!", "eJwDAAAAAAE", "eJxjYGBgAAAABAAB"})
    void rejectsMalformedIds(String text) {
        assertEquals(Optional.empty(), WatchCursor.decode(text, 128));
    }

    @Test
    void neverThrowsOnDamagedIds() {
        String text = positions(16).encode();
        Random random = new Random(2);
        for (int i = 0; i < 2_000; i++) {
            StringBuilder damaged = new StringBuilder(text);
            damaged.setCharAt(random.nextInt(text.length()), (char) ('A' + random.nextInt(26)));
            WatchCursor.decode(damaged.substring(0, 1 + random.nextInt(text.length())), 16);
        }
    }

    @Test
    void anIdWithAnotherNumberOfPartitionsHasNoPositions() {
        Map<Integer, WatchPosition> each = new TreeMap<>();
        for (int partition = 0; partition < ClusterMap.MAX_PARTITIONS; partition++) {
            each.put(partition, new WatchPosition(new Ballot(1), 1));
        }
        String id = new WatchCursor(1, each.size(), each).encode();

        assertEquals(Optional.of(new WatchCursor(1, each.size(), Map.of())), WatchCursor.decode(id, 128));
    }
}
