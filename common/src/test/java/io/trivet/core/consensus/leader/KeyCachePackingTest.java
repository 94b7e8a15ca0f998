package io.trivet.core.consensus.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.codec.RowCodec;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.TestRows;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests packed rows. A leader caches one unpacked key here, and a lane has room for four packed rows. */
class KeyCachePackingTest {
    private static final Ballot BALLOT = Ballot.of(1, 1, 1);
    private static final int BESIDE_THE_ROW = 121;
    private static final int ROW = BESIDE_THE_ROW + RowCodec.PACKING.pack(row(1)).length;
    private static final ConsensusSettings SETTINGS = new ConsensusSettings(
            ConsensusSettings.Times.DEFAULT,
            new ConsensusSettings.Limits(8, 1, 1 << 20, 1 << 20, 4 * ROW, 100, 100, 10));

    private final LaneContext lane =
            new LaneContext(ConsensusFixtures.isolatedEnvironment(new ManualScheduler(), SETTINGS), RowCodec.PACKING);
    private final KeyCache keys = keys(0);

    private KeyCache keys(int partition) {
        PartitionConfig config = PartitionConfig.of(1, WorkerSet.of(1, 2, 3));
        return new Leader(lane, partition, config, BALLOT, new BallotGenerator(1, BALLOT)).cache();
    }

    private static Row row(int step) {
        return TestRows.value(new Stamp(BALLOT, step), "v" + step);
    }

    private static KeyQueue know(KeyCache keys, char key, Optional<Row> row, boolean held) {
        KeyQueue queue = get(keys, key);
        queue.chosenRow().learn(row, held);
        return queue;
    }

    private static KeyQueue get(KeyCache keys, char key) {
        return keys.get(Bytes.utf8(String.valueOf(key)));
    }

    /** Returns those of the given one-letter keys that are cached. */
    private static String known(KeyCache keys, String of) {
        StringBuilder known = new StringBuilder();
        of.chars()
                .filter(key -> keys.contains(Bytes.utf8(String.valueOf((char) key))))
                .forEach(key -> known.append((char) key));
        return known.toString();
    }

    private static void knowAll(KeyCache keys, String all) {
        all.chars().forEach(key -> know(keys, (char) key, Optional.of(row(1)), true));
    }

    @Test
    void isKnownAgainWhenItIsUsed() {
        know(keys, 'a', Optional.of(row(7)), true);
        know(keys, 'b', Optional.empty(), true);
        KeyQueue a = get(keys, 'a');
        assertTrue(a.chosenRow().isStoredLocally());
        assertEquals(Optional.of(row(7)), a.chosenRow().row());
        KeyQueue b = get(keys, 'b');
        assertTrue(b.chosenRow().isStoredLocally());
        assertEquals(Optional.empty(), b.chosenRow().row());
    }

    @Test
    void whatTheOwnAcceptorDoesNotHoldIsNeverPacked() {
        know(keys, 'a', Optional.of(row(7)), false);
        know(keys, 'b', Optional.of(row(1)), true);
        assertEquals(2, keys.all().size());
    }

    @Test
    void theLongestUnusedGoWhenThereIsNoRoom() {
        knowAll(keys, "abcde");
        get(keys, 'a');
        knowAll(keys, "fg");
        assertEquals("adefg", known(keys, "abcdefg"));
    }

    @Test
    void leadersShareTheRoom() {
        knowAll(keys, "abcde");
        KeyCache others = keys(1);
        knowAll(others, "abcde");
        assertEquals("cde", known(others, "abcde"));
        knowAll(keys, "f");
        assertEquals("def", known(keys, "abcdef"));
        others.clear(Rejected.NO_HINT);
        knowAll(keys, "gh");
        assertEquals("defgh", known(keys, "abcdefgh"));
    }

    @Test
    void whatIsPackedNeedsRoomAtHandAsAnyOtherKey() {
        know(keys, 'a', Optional.of(row(7)), true);
        "bcdefghijklmnopqrstu".chars().forEach(key -> know(keys, (char) key, Optional.of(row(1)), false));
        assertTrue(keys.contains(Bytes.utf8("a")));
        assertTrue(keys.hasNoRoomFor(Bytes.utf8("a")));
        assertFalse(keys.hasNoRoomFor(Bytes.utf8("b")));
    }

    @Test
    void goesWithTheLeadership() {
        knowAll(keys, "ab");
        keys.clear(Rejected.NO_HINT);
        assertEquals("", known(keys, "ab"));
        assertFalse(get(keys, 'a').chosenRow().isKnown());
    }
}
