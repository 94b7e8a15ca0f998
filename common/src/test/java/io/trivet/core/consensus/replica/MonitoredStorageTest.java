package io.trivet.core.consensus.replica;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.ConsensusFixtures.DelayedStorage;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class MonitoredStorageTest {
    private static final int P = 5;
    private static final long LIMIT = 100;

    private final ManualScheduler timing = new ManualScheduler();
    private final DelayedStorage store = new DelayedStorage(new InMemoryStorage(new InMemoryRows(0)));
    private final List<String> told = new ArrayList<>();
    private final MonitoredStorage watched = new MonitoredStorage(store, timing, () -> LIMIT, listener());

    private MonitoredStorage.Listener listener() {
        return new MonitoredStorage.Listener() {
            @Override
            public void onLost(Throwable cause) {
                told.add("lost");
            }

            @Override
            public void onStalled() {
                told.add("stalled");
            }

            @Override
            public void onRecovered() {
                told.add("answers");
            }
        };
    }

    private Future<ReplicaStorage.CommitResult> commit() {
        return watched.commit(write(P, entry("k", 1, 1, "v")));
    }

    @Test
    void whatTheStoreAnswersIsPassedOn() {
        assertEquals(List.of(ReplicaStorage.RowStatus.STORED), commit().result().rows());
        assertTrue(watched.read(P, List.of(Bytes.utf8("k"))).result().get(0).isPresent());
        assertEquals(1, watched.listKeys(P, -1, Bytes.EMPTY, 10).result().keys().size());
        assertTrue(watched.digests(P).succeeded() && watched.checkFence().succeeded());
        assertTrue(watched.recover().succeeded());
        timing.advance(10 * LIMIT);
        assertEquals(List.of(), told);
    }

    @Test
    void anyStatementThatFailsLosesTheStore() {
        List<Supplier<Future<?>>> statements = List.of(
                watched::recover,
                this::commit,
                () -> watched.read(P, List.of()),
                () -> watched.digests(P),
                () -> watched.listKeys(P, -1, Bytes.EMPTY, 10),
                watched::checkFence);
        store.fail();
        for (Supplier<Future<?>> statement : statements) {
            assertTrue(statement.get().failed());
        }
        assertEquals(List.of("lost"), told, "told once");
    }

    @Test
    void aStoreThatIsLostDoesNotStall() {
        store.hold();
        commit();
        store.fail();
        commit();
        timing.advance(10 * LIMIT);
        assertEquals(List.of("lost"), told);
    }

    @Test
    void aCommitWithoutAnAnswerStallsTheStoreOnce() {
        store.hold();
        commit();
        timing.advance(LIMIT - 1);
        assertEquals(List.of(), told);
        timing.advance(1);
        assertTrue(watched.isStalled());
        commit();
        timing.advance(10 * LIMIT);
        assertEquals(List.of("stalled"), told);
    }

    @Test
    void anAnswerEndsTheStallAndTheNextIsToldAgain() {
        store.hold();
        commit();
        timing.advance(LIMIT);
        store.release();
        assertFalse(watched.isStalled());
        assertEquals(List.of("stalled", "answers"), told);
        store.hold();
        commit();
        timing.advance(2 * LIMIT);
        assertTrue(watched.isStalled());
        assertEquals(List.of("stalled", "answers", "stalled"), told);
    }

    @Test
    void aStoreThatAnswersSlowlyButSteadilyDoesNotStall() {
        for (int i = 0; i < 10; i++) {
            store.hold();
            commit();
            timing.advance(LIMIT - 10);
            store.release();
        }
        assertEquals(List.of(), told);
    }

    @Test
    void aQuietStoreDoesNotStall() {
        commit();
        timing.advance(10 * LIMIT);
        store.hold();
        commit();
        timing.advance(LIMIT - 1);
        assertEquals(List.of(), told);
    }
}
