package io.trivet.core.consensus.replica;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.ConsensusFixtures.DelayedStorage;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class StallDetectingStorageTest {
    private static final int P = 5;
    private static final long STALL_MILLIS = 100;

    private final ManualScheduler scheduler = new ManualScheduler();
    private final DelayedStorage store = new DelayedStorage(new InMemoryStorage(new InMemoryRows(0)));
    private final List<String> events = new ArrayList<>();
    private final StallDetectingStorage monitored = new StallDetectingStorage(
            store, ConsensusFixtures.promiseCheck(), scheduler, () -> STALL_MILLIS, listener());

    private StallDetectingStorage.Listener listener() {
        return new StallDetectingStorage.Listener() {
            @Override
            public void onLost(Throwable cause) {
                events.add("lost");
            }

            @Override
            public void onStalled() {
                events.add("stalled");
            }

            @Override
            public void onRecovered() {
                events.add("recovered");
            }
        };
    }

    private Future<ReplicaStorage.CommitResult> commit() {
        return monitored.commit(write(P, entry("k", 1, 1, "v")));
    }

    @Test
    void passesResultsThrough() {
        assertEquals(List.of(ReplicaStorage.RowStatus.STORED), commit().result().rows());
        assertTrue(monitored.read(P, List.of(Bytes.utf8("k"))).result().get(0).isPresent());
        assertEquals(
                1,
                monitored
                        .listKeys(P, new KeySelection.All(Bytes.EMPTY), 10)
                        .result()
                        .keys()
                        .size());
        assertTrue(monitored.digest(P, Bytes.EMPTY, 1_000).succeeded()
                && monitored.checkFence().succeeded());
        assertTrue(monitored.recover().succeeded());
        scheduler.advance(10 * STALL_MILLIS);
        assertEquals(List.of(), events);
    }

    @Test
    void reportsAnyFailureAsLost() {
        List<Supplier<Future<?>>> statements = List.of(
                monitored::recover,
                this::commit,
                () -> monitored.read(P, List.of()),
                () -> monitored.digest(P, Bytes.EMPTY, 1_000),
                () -> monitored.listKeys(P, new KeySelection.All(Bytes.EMPTY), 10),
                monitored::checkFence);
        store.fail();
        for (Supplier<Future<?>> statement : statements) {
            assertTrue(statement.get().failed());
        }
        assertEquals(List.of("lost"), events, "reported once");
    }

    @Test
    void aStoreThatIsLostDoesNotStall() {
        store.hold();
        commit();
        store.fail();
        commit();
        scheduler.advance(10 * STALL_MILLIS);
        assertEquals(List.of("lost"), events);
    }

    @Test
    void aCommitWithoutAnAnswerStallsTheStoreOnce() {
        store.hold();
        commit();
        scheduler.advance(STALL_MILLIS - 1);
        assertEquals(List.of(), events);
        scheduler.advance(1);
        assertTrue(monitored.isStalled());
        commit();
        scheduler.advance(10 * STALL_MILLIS);
        assertEquals(List.of("stalled"), events);
    }

    @Test
    void aReadWithoutAnAnswerStallsAStoreThatHasNothingToCommit() {
        store.hold();
        monitored.read(P, List.of(Bytes.utf8("k")));
        scheduler.advance(STALL_MILLIS);
        assertEquals(List.of("stalled"), events);
        store.release();
        assertEquals(List.of("stalled", "recovered"), events);
    }

    @Test
    void reportsRecoveryAndTheNextStall() {
        store.hold();
        commit();
        scheduler.advance(STALL_MILLIS);
        store.release();
        assertFalse(monitored.isStalled());
        assertEquals(List.of("stalled", "recovered"), events);
        store.hold();
        commit();
        scheduler.advance(2 * STALL_MILLIS);
        assertTrue(monitored.isStalled());
        assertEquals(List.of("stalled", "recovered", "stalled"), events);
    }

    @Test
    void aStoreThatAnswersSlowlyButSteadilyDoesNotStall() {
        for (int i = 0; i < 10; i++) {
            store.hold();
            commit();
            scheduler.advance(STALL_MILLIS - 10);
            store.release();
        }
        assertEquals(List.of(), events);
    }

    @Test
    void aLargeValueGetsMoreTime() {
        store.hold();
        monitored.commit(write(P, entry("k", 1, 1, "v".repeat(1 << 20))));
        scheduler.advance(3 * STALL_MILLIS);
        assertEquals(List.of(), events);

        scheduler.advance(STALL_MILLIS);
        assertEquals(List.of("stalled"), events);
    }

    @Test
    void aQuietStoreDoesNotStall() {
        commit();
        scheduler.advance(10 * STALL_MILLIS);
        store.hold();
        commit();
        scheduler.advance(STALL_MILLIS - 1);
        assertEquals(List.of(), events);
    }
}
