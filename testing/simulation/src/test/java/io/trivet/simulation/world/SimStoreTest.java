package io.trivet.simulation.world;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.promised;
import static io.trivet.core.data.TestRows.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.world.SimStoreOptions.Flaw;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests how a simulated store behaves when its database, connection or process fails. */
class SimStoreTest {
    private static final int P = 4;
    private static final long LONG = 10_000_000;

    private final VirtualTime world = new VirtualTime();
    private final SimDatabase database = new SimDatabase(world, new UUID(0, 1));
    private final SimScheduler node = new SimScheduler(world, 0, SimWallClock.exact());
    private final SplittableRandom random = new SplittableRandom(7);
    private final SimStoreOptions defaults = SimStoreOptions.defaults(2).withMaxBatch(1);

    @Test
    void theNextConnectionRecoversCommittedState() {
        SimStore first = connected(defaults);
        Future<ReplicaStorage.CommitResult> commit =
                first.commit(ReplicaStorage.Write.acceptorState(P, promised(1), false));
        assertFalse(commit.isComplete());
        run();
        assertTrue(commit.succeeded());
        Future<Map<Integer, ReplicaStorage.AcceptorState>> recovered =
                connected(defaults).recover();
        run();
        assertEquals(Map.of(P, promised(1)), recovered.result());
        assertEquals(2, database.fence(0));
    }

    @Test
    void aFencedConnectionFailsEveryCall() {
        SimStore stale = connected(defaults);
        connected(defaults);
        Future<ReplicaStorage.CommitResult> commit = stale.commit(write(P, entry("a", 1, 1, "a")));
        Future<?> confirmation = stale.checkFence();
        Future<?> read = stale.read(P, List.of());
        run();
        assertEquals(
                List.of(SimStoreException.FENCED, SimStoreException.FENCED, SimStoreException.FENCED),
                causes(commit, confirmation, read));
        assertTrue(stale.isDead());
        assertEquals(0, rows());
    }

    @Test
    void eachFenceFlawBypassesItsCheck() {
        SimStore unfenced = connected(defaults.with(Flaw.UNFENCED));
        SimStore reading = connected(defaults.with(Flaw.READS_UNFENCED));
        SimStore trusting = connected(defaults.confirmingFromMemory());
        connected(defaults);
        Future<?> commit = unfenced.commit(write(P, entry("a", 1, 1, "a")));
        Future<?> read = reading.read(P, List.of());
        assertTrue(trusting.checkFence().succeeded());
        run();
        assertTrue(commit.succeeded() && read.succeeded());
        assertEquals(3, database.fence(0));
    }

    @Test
    void aStoppedDatabaseHangsAndThenGoesOnInOrder() {
        SimStore store = connected(defaults);
        database.stall(5_000);
        List<Future<ReplicaStorage.CommitResult>> commits = commits(store, 3);
        world.runUntil(world.now() + 4_999);
        assertTrue(commits.stream().noneMatch(Future::isComplete));
        run();
        assertTrue(commits.stream().allMatch(Future::succeeded));
    }

    @Test
    void aFailedStatementFailsAllLaterOnes() {
        SimStore store = connected(defaults);
        store.failNextCommit();
        List<Future<ReplicaStorage.CommitResult>> commits = commits(store, 5);
        run();
        assertTrue(commits.stream().allMatch(Future::failed));
        assertEquals(0, rows());
        assertTrue(store.commit(write(P, entry("z", 1, 1, "z"))).failed());
    }

    @Test
    void anUnsequencedStoreCommitsAfterAFailedStatement() {
        SimStore store = connected(defaults.with(Flaw.UNSEQUENCED));
        store.failNextCommit();
        List<Future<ReplicaStorage.CommitResult>> commits = commits(store, 5);
        run();
        assertTrue(commits.stream().allMatch(Future::failed));
        assertEquals(1, rows());
    }

    @Test
    void aBrokenConnectionCommitsAPrefixOfItsStatements() {
        boolean[] seen = new boolean[3];
        for (int i = 0; i < 200; i++) {
            database.rows().apply(ReplicaStorage.Write.acceptorState(P, promised(1), true));
            SimStore store = connected(defaults);
            List<Future<ReplicaStorage.CommitResult>> commits = commits(store, 4);
            world.step();
            store.breakConnection();
            assertTrue(commits.stream().allMatch(Future::failed));
            int before = rows();
            run();
            seen[rows()] = true;
            assertTrue(before <= rows() && (rows() == 0 || keys().get(0).equals("k0")));
        }
        assertTrue(seen[0] && seen[1] && seen[2]);
    }

    @Test
    void lateStatementsOfABrokenConnectionAreFenced() {
        assertEquals(0, lateArrivals(defaults));
        assertTrue(lateArrivals(defaults.with(Flaw.UNFENCED)) > 10);
    }

    private int lateArrivals(SimStoreOptions options) {
        int late = 0;
        for (int i = 0; i < 100; i++) {
            database.rows().apply(ReplicaStorage.Write.acceptorState(P, promised(1), true));
            SimStore store = connected(options);
            commits(store, 4);
            world.step();
            store.breakConnection();
            connected(options);
            int atTheNextStart = rows();
            run();
            late += rows() - atTheNextStart;
        }
        return late;
    }

    @Test
    void theProcessIsFrozenButItsDatabaseIsNot() {
        SimStore store = connected(defaults);
        List<Future<ReplicaStorage.CommitResult>> commits = commits(store, 1);
        world.step();
        node.pause(world.now() + 1_000);
        world.runUntil(world.now() + 999);
        assertEquals(1, rows());
        assertFalse(commits.get(0).isComplete());
        run();
        assertTrue(commits.get(0).succeeded());
    }

    @Test
    void aDeadProcessLearnsNothing() {
        SimStore store = connected(defaults);
        List<Future<ReplicaStorage.CommitResult>> commits = commits(store, 3);
        world.step();
        node.kill();
        store.abandon();
        run();
        assertTrue(commits.stream().noneMatch(Future::isComplete));
    }

    @Test
    void aRestoredBackupBreaksAllConnections() {
        SimStore store = connected(defaults);
        commits(store, 1);
        run();
        SimDatabase.Snapshot backup = database.snapshot();
        Future<?> later = commits(store, 2).get(1);
        run();
        assertTrue(later.succeeded());
        database.restore(backup);
        assertEquals(List.of("k0"), keys());
        Future<?> failed = store.checkFence();
        run();
        assertEquals(List.of(SimStoreException.CONNECTION_LOST), causes(failed));
        connected(defaults);
    }

    @Test
    void aRestartedDatabaseRefusesForAWhile() {
        SimStore store = connected(defaults);
        List<Future<ReplicaStorage.CommitResult>> commits = commits(store, 2);
        database.restart(1_000);
        Future<Void> refused = newStore(defaults).connect();
        world.runUntil(world.now() + 100);
        assertEquals(List.of(SimStoreException.REFUSED), causes(refused));
        assertTrue(commits.stream().allMatch(Future::failed));
        world.runUntil(world.now() + 900);
        connected(defaults);
    }

    @Test
    void aPartitionOfAnotherLaneIsRefused() {
        SimStore store = connected(defaults);
        assertThrows(IllegalArgumentException.class, () -> store.read(P + 1, List.of()));
    }

    private List<Future<ReplicaStorage.CommitResult>> commits(SimStore store, int count) {
        List<Future<ReplicaStorage.CommitResult>> commits = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            commits.add(store.commit(write(P, entry("k" + i, 1, 1, "v"))));
        }
        return commits;
    }

    private SimStore connected(SimStoreOptions options) {
        SimStore store = newStore(options);
        Future<Void> connecting = store.connect();
        while (!connecting.isComplete()) {
            assertTrue(world.step());
        }
        assertTrue(connecting.succeeded());
        return store;
    }

    private SimStore newStore(SimStoreOptions options) {
        return new SimStore(database, 0, node, new SimLatency(random, 0), options);
    }

    private void run() {
        world.runUntil(world.now() + LONG);
    }

    private int rows() {
        return database.rows().entries(P).size();
    }

    private List<String> keys() {
        return database.rows().entries(P).stream()
                .map(Row.Entry::key)
                .map(Bytes::text)
                .toList();
    }

    private static List<Throwable> causes(Future<?>... futures) {
        return Arrays.stream(futures).map(Future::cause).toList();
    }
}
