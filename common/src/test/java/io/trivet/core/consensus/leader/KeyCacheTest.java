package io.trivet.core.consensus.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.codec.RowCodec;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.TestRows;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Promise;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests eviction, with limits of four keys and 30 bytes of values. */
class KeyCacheTest {
    private static final Ballot BALLOT = Ballot.of(1, 1, 1);
    private static final ConsensusSettings SETTINGS = new ConsensusSettings(
            ConsensusSettings.Times.DEFAULT, new ConsensusSettings.Limits(8, 4, 30, 50, 0, 100, 100, 10));

    private final ReplicaEnvironment env = ConsensusFixtures.isolatedEnvironment(new ManualScheduler(), SETTINGS);
    private final LaneContext lane = new LaneContext(env, RowCodec.PACKING);
    private KeyCache keys = keysOf(0);

    private KeyCache keysOf(int partition) {
        return new Leader(
                        lane,
                        partition,
                        PartitionConfig.of(1, WorkerSet.of(1, 2, 3)),
                        BALLOT,
                        new BallotGenerator(1, BALLOT))
                .cache();
    }

    private KeyQueue know(String key, int bytes, boolean held) {
        KeyQueue queue = keys.get(Bytes.utf8(key));
        Row row = TestRows.value(new Stamp(BALLOT, 1), "v".repeat(bytes));
        queue.chosenRow().learn(Optional.of(row), held);
        return queue;
    }

    private boolean isKept(String key) {
        return keys.contains(Bytes.utf8(key));
    }

    @Test
    void theLongestUnusedOfTooManyKeysGoes() {
        for (int i = 0; i < 6; i++) {
            know("k" + i, 1, true);
        }
        assertEquals(4, keys.all().size());
        assertFalse(isKept("k1"));
        assertTrue(isKept("k2") && isKept("k5"));
    }

    @Test
    void largeValuesGoBeforeThereAreManyKeys() {
        know("a", 20, true);
        know("b", 20, true);
        assertFalse(isKept("a"), "it makes room as soon as the other is known");
        know("b", 5, true);
        know("c", 20, true);
        assertTrue(isKept("b"), "what has become smaller counts as that");
    }

    @Test
    void whatTheOwnStoreDoesNotHoldStays() {
        know("a", 20, false);
        know("b", 20, true);
        assertTrue(isKept("a"));
    }

    @Test
    void whatIsUsedStays() {
        KeyQueue used = know("a", 20, true);
        Promise<Void> turn = Promise.promise();
        keys.get(Bytes.utf8("a")).enqueue(turn::future);
        know("b", 20, true);
        assertFalse(used.isIdle());
        assertTrue(isKept("a"));
    }

    @Test
    void thePartitionsOfALaneShareOneLimit() {
        KeyCache first = keys;
        know("a", 30, true);
        keys = keysOf(1);
        know("b", 30, true);
        assertFalse(first.contains(Bytes.utf8("a")));
        assertTrue(isKept("b"));
    }

    @Test
    void noKeyIsLoadedWhileTooManyBytesCannotBeEvicted() {
        know("a", 101, false);
        assertTrue(keys.hasNoRoomFor(Bytes.utf8("b")));
        assertFalse(lane.cacheBudget().tryReserve(1));
        keys.get(Bytes.utf8("a")).chosenRow().markStoredLocally();
        assertTrue(lane.cacheBudget().tryReserve(1));
    }
}
