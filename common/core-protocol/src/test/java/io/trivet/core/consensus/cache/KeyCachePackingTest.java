package io.trivet.core.consensus.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.leader.LaneResources;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TestRows;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests packed rows. A leader caches one unpacked key here. */
class KeyCachePackingTest {
    private static final Ballot BALLOT = Ballot.of(1, 1, 1);
    private static final ConsensusSettings SETTINGS = new ConsensusSettings(
            ConsensusSettings.Times.DEFAULT,
            new ConsensusSettings.Limits(8, new ConsensusSettings.Cache(1, 1 << 20, 1 << 20, 1 << 20), 100, 100, 10));

    private final LaneResources lane =
            new LaneResources(ConsensusFixtures.isolatedEnvironment(new ManualScheduler(), SETTINGS));
    private final KeyCache cache = cache(0);

    private KeyCache cache(int partition) {
        PartitionConfig config = PartitionConfig.of(1, WorkerSet.of(1, 2, 3));
        return new Leader(lane, partition, config, BALLOT, new BallotGenerator(1, BALLOT)).cache();
    }

    private static Row row(int step) {
        return TestRows.value(new RowStamp(BALLOT, step), "v" + step);
    }

    private static KeyQueue learn(KeyCache cache, char key, Optional<Row> row, boolean storedLocally) {
        KeyQueue queue = get(cache, key);
        queue.chosenRow().restore(row, storedLocally);
        return queue;
    }

    private static KeyQueue get(KeyCache cache, char key) {
        return cache.get(Bytes.utf8(String.valueOf(key)));
    }

    /** Returns those of the given one-letter keys that are cached. */
    private static String known(KeyCache cache, String of) {
        StringBuilder known = new StringBuilder();
        of.chars()
                .filter(key -> cache.contains(Bytes.utf8(String.valueOf((char) key))))
                .forEach(key -> known.append((char) key));
        return known.toString();
    }

    private static void learnAll(KeyCache cache, String all) {
        all.chars().forEach(key -> learn(cache, (char) key, Optional.of(row(1)), true));
    }

    @Test
    void unpacksARowOnUse() {
        learn(cache, 'a', Optional.of(row(7)), true);
        learn(cache, 'b', Optional.empty(), true);
        KeyQueue a = get(cache, 'a');
        assertTrue(a.chosenRow().isStoredLocally());
        assertEquals(Optional.of(row(7)), a.chosenRow().row());
        KeyQueue b = get(cache, 'b');
        assertTrue(b.chosenRow().isStoredLocally());
        assertEquals(Optional.empty(), b.chosenRow().row());
    }

    @Test
    void packsOnlyRowsThatAreStoredLocally() {
        learn(cache, 'a', Optional.of(row(7)), false);
        learn(cache, 'b', Optional.of(row(1)), true);
        assertEquals(2, cache.all().size());
    }

    @Test
    void aPackedKeyNeedsRoomToBeUnpacked() {
        learn(cache, 'a', Optional.of(row(7)), true);
        "bcdefghijklmnopqrstu".chars().forEach(key -> learn(cache, (char) key, Optional.of(row(1)), false));
        assertTrue(cache.contains(Bytes.utf8("a")));
        assertTrue(cache.makeRoomFor(Bytes.utf8("a")).isPresent());
        assertFalse(cache.makeRoomFor(Bytes.utf8("b")).isPresent());
    }

    @Test
    void clearingDropsPackedRows() {
        learnAll(cache, "ab");
        cache.clear(Rejected.NO_HINT);
        assertEquals("", known(cache, "ab"));
        assertFalse(get(cache, 'a').chosenRow().isKnown());
    }
}
