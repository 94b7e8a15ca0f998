package io.trivet.core.consensus.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.key.ChosenRow;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.leader.LaneResources;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TestRows;
import io.trivet.core.limit.LimitName;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests eviction, with limits of four keys and 30 bytes of values. */
class KeyCacheTest {
    private static final Ballot BALLOT = Ballot.of(1, 1, 1);
    private static final ConsensusSettings SETTINGS = new ConsensusSettings(
            ConsensusSettings.Times.DEFAULT,
            new ConsensusSettings.Limits(8, new ConsensusSettings.Cache(4, 30, 50, 0), 100, 100, 10));

    private final ReplicaEnvironment env = ConsensusFixtures.isolatedEnvironment(new ManualScheduler(), SETTINGS);
    private LaneResources lane = new LaneResources(env);
    private KeyCache cache = cacheOf(0);

    private KeyCache cacheOf(int partition) {
        return new Leader(
                        lane,
                        partition,
                        PartitionConfig.of(1, WorkerSet.of(1, 2, 3)),
                        BALLOT,
                        new BallotGenerator(1, BALLOT))
                .cache();
    }

    private KeyQueue learn(String key, int bytes, boolean storedLocally) {
        KeyQueue queue = cache.get(Bytes.utf8(key));
        Row row = TestRows.value(new RowStamp(BALLOT, 1), "v".repeat(bytes));
        queue.chosenRow().restore(Optional.of(row), storedLocally);
        return queue;
    }

    private boolean isKept(String key) {
        return cache.contains(Bytes.utf8(key));
    }

    @Test
    void evictsTheLeastRecentlyUsedKey() {
        for (int i = 0; i < 6; i++) {
            learn("k" + i, 1, true);
        }
        assertEquals(4, cache.all().size());
        assertFalse(isKept("k1"));
        assertTrue(isKept("k2") && isKept("k5"));
    }

    @Test
    void aKeyIsPackedAfterItsProbationUnlessItIsUsedAgain() {
        ConsensusSettings twoOnProbation = new ConsensusSettings(
                ConsensusSettings.Times.DEFAULT,
                new ConsensusSettings.Limits(8, new ConsensusSettings.Cache(32, 100, 100, 1_000), 100, 100, 10));
        lane = new LaneResources(ConsensusFixtures.isolatedEnvironment(new ManualScheduler(), twoOnProbation));
        cache = cacheOf(0);
        List.of("once", "twice", "twice", "x", "y", "z").forEach(key -> learn(key, 1, true));
        assertEquals(List.of("twice", "y", "z"), unpackedKeys());
        assertTrue(isKept("once"));

        learn("unstored", 1, false);
        List.of("a", "b", "c").forEach(key -> learn(key, 1, true));
        assertTrue(unpackedKeys().contains("unstored"));
    }

    private List<String> unpackedKeys() {
        return cache.all().stream().map(queue -> queue.key().text()).toList();
    }

    @Test
    void evictsWhenValuesExceedTheByteLimit() {
        learn("a", 20, true);
        learn("b", 20, true);
        assertFalse(isKept("a"), "evicted as soon as b is learned");
        learn("b", 5, true);
        learn("c", 20, true);
        assertTrue(isKept("b"), "b counts with its new size");
    }

    @Test
    void keepsKeysThatAreNotStoredLocally() {
        learn("a", 20, false);
        learn("b", 20, true);
        assertTrue(isKept("a"));
    }

    @Test
    void keepsKeysInUse() {
        KeyQueue used = learn("a", 20, true);
        Promise<Void> task = Promise.promise();
        cache.get(Bytes.utf8("a")).enqueue(task::future);
        learn("b", 20, true);
        assertFalse(used.isIdle());
        assertTrue(isKept("a"));
    }

    @Test
    void thePartitionsOfALaneShareOneLimit() {
        KeyCache first = cache;
        learn("a", 30, true);
        cache = cacheOf(1);
        learn("b", 30, true);
        assertFalse(first.contains(Bytes.utf8("a")));
        assertTrue(isKept("b"));
    }

    @Test
    void aFullCacheAdmitsNewKeysOnceItsKeysCanBeEvicted() {
        for (int i = 0; cache.makeRoomFor(Bytes.utf8("k" + i)).isEmpty(); i++) {
            learn("k" + i, 0, false);
        }
        assertEquals(Optional.of(LimitName.CACHED_KEYS), cache.makeRoomFor(Bytes.utf8("new")));

        cache.all().stream().map(KeyQueue::chosenRow).forEach(chosen -> chosen.restore(chosen.row(), true));

        assertEquals(Optional.empty(), cache.makeRoomFor(Bytes.utf8("new")));
    }

    @Test
    void idlePartitionsGiveUpTheirShareForKeysInUse() {
        KeyCache idle = cache;
        learn("a", 20, true);
        cache = cacheOf(1);
        learn("b", 40, false);

        assertFalse(idle.contains(Bytes.utf8("a")));
        assertFalse(lane.cacheBudget().isExceeded());
    }

    @Test
    void noKeyIsLoadedWhileTooManyBytesCannotBeEvicted() {
        learn("a", 101, false);
        assertEquals(Optional.of(LimitName.CACHED_VALUES), cache.makeRoomFor(Bytes.utf8("b")));
        assertFalse(lane.cacheBudget().tryReserve(1, false));
        ChosenRow stored = cache.get(Bytes.utf8("a")).chosenRow();
        stored.restore(stored.row(), true);
        assertTrue(lane.cacheBudget().tryReserve(1, false));
    }

    @Test
    void keysThatEndIntentsLoadOneAtATimeIntoAFullCache() {
        learn("a", 101, false);
        assertTrue(lane.cacheBudget().tryReserve(1, true));
        assertFalse(lane.cacheBudget().tryReserve(1, true));
        lane.cacheBudget().release(1);
        assertTrue(lane.cacheBudget().tryReserve(1, true));
    }
}
