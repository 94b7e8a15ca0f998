package io.trivet.simulation.world;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.promised;
import static io.trivet.core.data.TestRows.stamp;
import static io.trivet.core.data.TestRows.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests how the simulated store batches and orders calls. */
class SimStoreBatchTest {
    private final VirtualTime world = new VirtualTime();
    private final SimDatabase database = new SimDatabase(world, new UUID(0, 1));
    private final List<String> log = new ArrayList<>();

    @Test
    void commitsOfOneTurnShareATransaction() {
        SimStore store = connected(64);
        long before = world.executed();
        List<Future<ReplicaStorage.CommitResult>> commits = commits(store, 64);
        run();
        assertTrue(commits.stream().allMatch(Future::succeeded));
        assertEquals(3, world.executed() - before, "end of turn, execution, answer");
    }

    @Test
    void commitsQueueBehindTwoStatementsInFlight() {
        SimStore store = connected(2);
        commits(store, 9);
        List<Integer> sizes = new ArrayList<>(List.of(0));
        while (world.step()) {
            int size = database.rows().entries(0).size();
            if (size != sizes.get(sizes.size() - 1)) {
                sizes.add(size);
            }
        }
        assertEquals(List.of(0, 2, 4, 6, 8, 9), sizes);
    }

    @Test
    void answersComeInTheOrderOfTheCallsWhateverTheDelays() {
        SimStore store = store(
                new SimLatency(new SplittableRandom(3), 0.3),
                SimStoreOptions.defaults(1).withMaxBatch(3));
        store.connect();
        run();
        for (int i = 0; i < 100; i++) {
            String name = "" + i;
            store.commit(write(0, entry("k", 1, i + 1, name))).onComplete(done -> log.add(name));
        }
        run();
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            expected.add("" + i);
        }
        assertEquals(expected, log);
    }

    @Test
    void wipingAndPurgingShareNoTransaction() {
        SimStore store = connected(64);
        long before = world.executed();
        store.commit(write(0, entry("a", 1, 1, "a")));
        store.commit(ReplicaStorage.Write.acceptorState(0, promised(1), true));
        store.commit(write(0, entry("b", 1, 1, "b")));
        store.commit(write(0, entry("c", 1, 1, "c")));
        store.commit(ReplicaStorage.Write.removal(0, Bytes.utf8("b"), stamp(1, 1)));
        run();
        assertEquals(List.of(entry("c", 1, 1, "c")), database.rows().entries(0));
        assertEquals(1 + 2 * 4, world.executed() - before, "four statements");
    }

    @Test
    void aRowOverwrittenInItsOwnTransactionIsNotReportedAsStored() {
        SimStore store = connected(64);
        Future<ReplicaStorage.CommitResult> one = store.commit(write(0, entry("a", 1, 1, "one")));
        Future<ReplicaStorage.CommitResult> two = store.commit(write(0, entry("a", 1, 2, "two")));
        run();
        assertEquals(List.of(ReplicaStorage.RowStatus.SUPERSEDED), one.result().rows());
        assertEquals(List.of(ReplicaStorage.RowStatus.STORED), two.result().rows());
    }

    @Test
    void waitingQueriesShareAStatement() {
        SimStore store = connected(64);
        store.checkFence();
        store.read(0, List.of());
        long before = world.executed();
        world.step();
        world.step();
        for (int i = 0; i < 100; i++) {
            store.checkFence();
            store.read(0, List.of());
        }
        run();
        assertEquals(2 * 3 + 2 * 2, world.executed() - before, "two queries on each of two connections");
    }

    @Test
    void aQueryDoesNotWaitBehindCommits() {
        SimStore store = connected(1);
        commits(store, 100).get(99).onComplete(done -> log.add("committed"));
        store.read(0, List.of()).onComplete(done -> log.add("read"));
        run();
        assertEquals(List.of("read", "committed"), log);
    }

    @Test
    void aCustomTransactionRunsInOrderWithCommits() {
        SimStore store = connected(64);
        commits(store, 3);
        Future<Integer> rows = store.transaction(base -> base.rows().entries(0).size());
        commits(store, 5);
        run();
        assertEquals(3, rows.result());
    }

    @Test
    void equalSeedsGiveEqualRuns() {
        assertEquals(history(5), history(5));
        assertNotEquals(history(5), history(6));
    }

    private static List<String> history(int seed) {
        SimStoreBatchTest run = new SimStoreBatchTest();
        SimStoreOptions options = SimStoreOptions.defaults(1).withMaxBatch(4);
        SimStore store = run.store(new SimLatency(new SplittableRandom(seed), 0.1), options);
        store.connect();
        run.run();
        for (int i = 0; i < 200; i++) {
            store.commit(write(0, entry("k" + i, 1, 1, "v"))).onComplete(done -> run.log.add("c" + run.world.now()));
            store.checkFence().onComplete(done -> run.log.add("f" + run.world.now()));
            run.world.step();
        }
        run.run();
        return run.log;
    }

    private List<Future<ReplicaStorage.CommitResult>> commits(SimStore store, int count) {
        List<Future<ReplicaStorage.CommitResult>> commits = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            commits.add(store.commit(write(0, entry("k" + i, 1, 1, "v"))));
        }
        return commits;
    }

    private SimStore connected(int batch) {
        SimStore store = store(
                new SimLatency(new SplittableRandom(1), 0),
                SimStoreOptions.defaults(1).withMaxBatch(batch));
        store.connect();
        run();
        return store;
    }

    private SimStore store(SimLatency latency, SimStoreOptions options) {
        return new SimStore(database, 0, new SimScheduler(world, 0, SimWallClock.exact()), latency, options);
    }

    private void run() {
        world.runUntil(world.now() + 1_000_000_000);
    }
}
