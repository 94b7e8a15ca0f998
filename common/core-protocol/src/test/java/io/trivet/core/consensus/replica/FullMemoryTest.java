package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.key.ValueMemory;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome.Found;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.limit.LimitName;
import io.vertx.core.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new leader must load keys while other keys take all the memory of its lane. */
class FullMemoryTest {
    private static final long LIMIT = 2 * ConsensusSettings.Cache.DEFAULT.laneBytes();
    private static final int LARGE_BYTES = 10_000;

    private final ThreeReplicas cluster = new ThreeReplicas();
    private final ValueMemory memory = cluster.lane.cacheBudget();
    private long ids;

    @BeforeEach
    void fillTheMemory() {
        cluster.open(ThreeReplicas.SELF);
        send("small", new Action.Put(Bytes.utf8("v"), "text/plain", Action.NO_TTL));
        send("large", new Action.Put(Bytes.utf8("v".repeat(LARGE_BYTES)), "text/plain", Action.NO_TTL));
        cluster.replica().resign("the test empties the cache");
        cluster.replica().tryToLead(ThreeReplicas.P);
        assertTrue(memory.tryReserve(LIMIT + 1, false));
    }

    @AfterEach
    void noMemoryHasLeaked() {
        cluster.replica().close("the test has ended");
        assertTrue(memory.tryReserve(LIMIT, false));
        assertTrue(memory.tryReserve(1, false), "too little was released");
        assertFalse(memory.tryReserve(1, false), "too much was released");
    }

    @Test
    void aLargeValueWaitsForMemoryAndASmallValueDoesNot() {
        Future<OperationResponse> large = send("large", new Action.Get());
        assertEquals(1, valueBytes(send("small", new Action.Get())));
        assertFalse(large.isComplete());

        memory.release(LIMIT + 1);
        cluster.scheduler.advance(ConsensusSettings.Times.DEFAULT.resendMillis());
        assertEquals(LARGE_BYTES, valueBytes(large));
    }

    @Test
    void aWriteIsRejectedWithoutEffectIfTheMemoryStaysFull() {
        Future<OperationResponse> delete = send("large", new Action.Delete());
        cluster.scheduler.advance(ConsensusSettings.Times.DEFAULT.quorumTimeoutMillis());
        assertEquals(
                Rejected.overloaded(LimitName.LOADING_VALUES), delete.result().outcome());

        memory.release(LIMIT + 1);
        assertEquals(LARGE_BYTES, valueBytes(send("large", new Action.Get())));
    }

    @Test
    void aKeyThatFoundNoMemoryLeavesTheCache() {
        send("large", new Action.Get());
        cluster.scheduler.advance(ConsensusSettings.Times.DEFAULT.quorumTimeoutMillis());
        for (int i = 0; i < ConsensusSettings.Cache.DEFAULT.keys(); i++) {
            // The second read ends the key's probation.
            send("absent" + i, new Action.Get());
            send("absent" + i, new Action.Get());
        }

        KeyCache cache =
                cluster.replica().activeLeader(ThreeReplicas.P).orElseThrow().cache();
        assertFalse(cache.dirtyKeys().contains(Bytes.utf8("large")));
        memory.release(LIMIT + 1);
    }

    private Future<OperationResponse> send(String key, Action action) {
        Future<OperationResponse> response = cluster.execute(key, ++ids, action, false);
        cluster.scheduler.advance(500);
        return response;
    }

    private static int valueBytes(Future<OperationResponse> read) {
        Found found = (Found) read.result().outcome();
        return found.row().orElseThrow().state().content().length();
    }
}
