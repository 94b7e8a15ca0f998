package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.TestRows;
import io.trivet.postgres.ProcessControl;
import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Once a new connection has read anything, earlier connections can neither commit nor read. */
@ExtendWith(SharedPostgresExtension.class)
class FenceIT {
    private static final int P = 4;

    private TestDatabase database;

    @BeforeEach
    void use(TestDatabase shared) {
        database = shared;
    }

    @Test
    void aFencedStoreCannotWrite() {
        assertFenced(store -> store.commit(write(P, entry("late", 1, 1, "v"))));
        assertFenced(store -> store.commit(ReplicaStorage.Write.acceptorState(P, TestRows.promised(9), true)));
        assertFenced(store -> store.commit(ReplicaStorage.Write.removal(P, Bytes.utf8("a"), TestRows.stamp(1, 1))));
        assertFenced(store -> store.saveLastSeen(Optional.empty(), List.of()));
        assertEquals(List.of("a"), database.keys());
        assertTrue(database.sql("select * from partitions").isEmpty());
    }

    @Test
    void aFencedStoreCannotRead() {
        assertFenced(ReplicaStorage::checkFence);
        assertFenced(ReplicaStorage::recover);
        assertFenced(store -> store.read(P, List.of()));
        assertFenced(store -> store.read(P, List.of(Bytes.utf8("a"), Bytes.utf8("b"))));
        assertFenced(store -> store.digest(P, Bytes.EMPTY, 1_000));
        assertFenced(store -> store.listKeys(P, new KeySelection.All(Bytes.EMPTY), 10));
        assertFenced(store -> store.listKeys(P, new KeySelection.Unsettled(Bytes.EMPTY), 10));
        assertFenced(store -> store.readRange(P, Bytes.EMPTY, 10));
        assertFenced(store -> store.list(List.of(P), Bytes.EMPTY, Bytes.EMPTY, 10));
    }

    private void assertFenced(Function<EventLoopStore, Future<?>> request) {
        EventLoopStore store = database.start().connect();
        await(store.commit(write(P, entry("a", 1, 1, "v"))));
        database.sql("update fences set fence = fence + 1");
        assertEquals(Kind.FENCED, StoreTestLoop.failure(request.apply(store)).kind());
        assertEquals(Kind.FENCED, StoreTestLoop.failure(store.checkFence()).kind(), "the failure is permanent");
    }

    @Test
    void aWriteFailsOnAnUnexpectedCommitCount() {
        EventLoopStore store = database.start().connect();
        database.sql("update fences set beat = beat + 1");
        assertEquals(
                Kind.FENCED,
                StoreTestLoop.failure(store.commit(write(P, entry("a", 1, 1, "v"))))
                        .kind());
        assertEquals(List.of(), database.keys());
    }

    @Test
    void reconnectingFencesOffThePreviousStore() {
        WorkerRun process = database.start();
        EventLoopStore first = process.connect();
        await(first.commit(write(P, entry("a", 1, 1, "v"))));
        EventLoopStore second = process.connect();
        assertTrue(await(second.read(P, List.of(Bytes.utf8("a")))).get(0).isPresent());
        assertThrows(AssertionError.class, () -> await(first.checkFence()));
        assertThrows(AssertionError.class, () -> await(first.commit(write(P, entry("b", 1, 1, "v")))));
        assertEquals(second.store().commitCount(), first.store().commitCount());
    }

    /** The hung statement holds the fence's row lock, which would block the next start. */
    @Test
    void aHungStatementIsTerminatedAndNeverCommits() {
        WorkerRun frozen = database.start();
        EventLoopStore old = frozen.connect();
        await(old.commit(write(P, entry("a", 1, 1, "v"))));
        PgConnection blocker = database.session();
        database.sql(blocker, "begin; select * from rows for update");
        Future<?> hanging = old.commit(write(P, entry("a", 1, 2, "late"), entry("b", 1, 1, "late")));
        database.await("select 1 from pg_stat_activity where wait_event_type = 'Lock'");
        EventLoopStore next = database.start().connect();
        assertEquals(Kind.UNAVAILABLE, StoreTestLoop.failure(hanging).kind());
        database.sql(blocker, "rollback");
        assertEquals(List.of("a"), database.keys());
        assertEquals(
                1,
                await(next.read(P, List.of(Bytes.utf8("a"))))
                        .get(0)
                        .orElseThrow()
                        .stamp()
                        .step());
    }

    /** A frozen backend cannot be terminated. The successor must not read until that backend has ended. */
    @Test
    void aStatementThatCannotBeTerminatedBlocksTheStart() {
        EventLoopStore old = database.start().connect();
        await(old.commit(write(P, entry("a", 1, 1, "v"))));
        PgConnection blocker = database.session();
        database.sql(blocker, "begin; select * from rows for update");
        Future<?> hanging = old.commit(write(P, entry("a", 1, 2, "late")));
        database.await("select 1 from pg_stat_activity where wait_event_type = 'Lock'");
        ProcessControl frozen = new ProcessControl(
                database.sql("select pid from pg_stat_activity where wait_event_type = 'Lock'")
                        .get(0)
                        .getInteger(0),
                "postgres");
        frozen.pause();
        StoreException failure = StoreTestLoop.failure(database.starting());
        assertEquals(Kind.UNAVAILABLE, failure.kind(), failure.getMessage());
        database.sql(blocker, "rollback");
        frozen.unpause();
        EventLoopStore next = database.start().connect();
        StoreTestLoop.failure(hanging);
        assertEquals(
                1,
                await(next.read(P, List.of(Bytes.utf8("a"))))
                        .get(0)
                        .orElseThrow()
                        .stamp()
                        .step());
    }

    /** The commit is durable but not visible yet, and its session still holds its locks. */
    @Test
    void aStatementThatHangsInItsCommitIsSeenByTheNextConnection() {
        EventLoopStore old = database.start().connect();
        database.configure("synchronous_standby_names", "'nobody'");
        Future<?> hanging = old.commit(write(P, entry("a", 1, 1, "v")));
        database.await("select 1 from pg_stat_activity where wait_event = 'SyncRep'");
        Future<WorkerRun> starting = database.starting();
        assertEquals(Kind.UNAVAILABLE, StoreTestLoop.failure(hanging).kind());
        assertFalse(starting.isComplete());
        database.reset();
        EventLoopStore next = await(starting).connect();
        assertTrue(await(next.read(P, List.of(Bytes.utf8("a")))).get(0).isPresent());
    }

    @Test
    void aProcessThatWasReplacedStopsBeforeItDisturbsItsSuccessor() {
        WorkerRun old = database.start();
        EventLoopStore present = database.start().connect();
        StoreException refused =
                StoreTestLoop.failure(old.connecting(0, old.startState().lineage()));
        assertEquals(Kind.NOT_OURS, refused.kind());
        assertTrue(refused.getMessage().contains("another process has started on"), refused.getMessage());
        await(present.checkFence());
        long fence = database.sql("select fence from fences").get(0).getLong(0);
        assertEquals(3, fence, "made by the first start, raised by the second and by its lane");
    }

    @Test
    void reconnectingRequiresTheAnnouncedCommitCount() {
        WorkerRun process = database.start();
        EventLoopStore store = process.connect();
        long before = store.store().commitCount();
        await(store.commit(write(P, entry("a", 1, 1, "v"))));
        await(store.commit(ReplicaStorage.Write.removal(P, Bytes.utf8("x"), TestRows.stamp(1, 1))));
        assertEquals(before + 2, store.store().commitCount());
        DatabaseLineage announced = process.lineage(store.store().commitCount());
        assertEquals(before + 2, await(process.connecting(0, announced)).commitCount());
        DatabaseLineage tooMuch = process.lineage(store.store().commitCount() + 1);
        assertEquals(
                Kind.OUTDATED,
                StoreTestLoop.failure(process.connecting(0, tooMuch)).kind());
    }

    @Test
    void aPartitionOfAnotherLaneIsRefused() {
        EventLoopStore store = database.start(3, StoreSettings.DEFAULT).connect();
        await(store.commit(write(-1, entry("map", 1, 1, "m"))));
        await(store.commit(write(3, entry("a", 1, 1, "v"))));
        assertThrows(IllegalArgumentException.class, () -> store.store().read(P, List.of()));
        assertThrows(IllegalArgumentException.class, () -> store.store().commit(write(2, entry("a", 1, 1, "v"))));
    }
}
