package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnectOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fails over from a real primary to a real streaming standby. */
class StandbyFailoverIT {
    private static final int P = 4;
    private static final int ANY_PORT = 0;
    private static final String FAILED_OVER = "set POSTGRES_LOSSLESS_FAILOVER=true";
    private static final StoreSettings LOSSLESS =
            StoreSettings.DEFAULT.withDatabase(new StoreSettings.Database("public", true, false));

    private final TestDatabase primary = new TestDatabase(PostgresServer.temporary(Map.of("max_wal_senders", "2")));
    private TestDatabase standby;

    /** The server that the worker's address leads to, once {@link #nextConnections} is empty. */
    private volatile PgConnectOptions address;

    private final Queue<PgConnectOptions> nextConnections = new ConcurrentLinkedQueue<>();

    @BeforeEach
    void startStandby() throws IOException {
        Path directory = Files.createTempDirectory("trivet-standby");
        primary.server().stop();
        primary.server().copyTo(directory);
        primary.server().start();
        Files.createFile(directory.resolve("data/standby.signal"));
        PostgresAccess source = primary.server().superuserAccess();
        standby = new TestDatabase(
                PostgresServer.in(directory, Map.of("max_wal_senders", "2", "primary_conninfo", source.url())));
        standby.server().start(ANY_PORT);
        address = primary.options();
    }

    @AfterEach
    void end() {
        primary.close();
        primary.server().close();
        standby.close();
        standby.server().stopImmediately();
        standby.server().delete();
    }

    private Future<WorkerRun> starting(StoreSettings settings) {
        return primary.starting(
                () -> Optional.ofNullable(nextConnections.poll()).orElse(address), settings);
    }

    private static DatabaseLineage commit(WorkerRun worker, String key) {
        EventLoopStore store = worker.connect();
        await(store.commit(write(P, entry(key, 1, 1, "v"))));
        return worker.lineage(store.store().commitCount());
    }

    private void awaitStandby() {
        String position =
                primary.sql("select pg_current_wal_flush_lsn()::text").get(0).getString(0);
        standby.await("select 1 where pg_last_wal_replay_lsn() >= '" + position + "'");
    }

    private void failOver() {
        primary.server().stopImmediately();
        standby.sql("select pg_promote()");
        address = standby.options();
    }

    private static void assertFails(Kind kind, String text, Future<?> attempt) {
        StoreException failure = StoreTestLoop.failure(attempt);
        assertEquals(kind, failure.kind(), failure.getMessage());
        assertTrue(failure.getMessage().contains(text), failure.getMessage());
    }

    @Test
    void aStandbyThatLacksCommitsIsRejectedUntilItIsErased() {
        WorkerRun worker = await(starting(StoreSettings.DEFAULT));
        commit(worker, "kept");
        awaitStandby();
        standby.server().stop();
        DatabaseLineage announced = commit(worker, "lost");
        primary.server().stopImmediately();
        standby.server().start();
        failOver();
        assertEquals(List.of("kept"), standby.keys());

        assertFails(Kind.OUTDATED, "lacks acknowledged commits", worker.connecting(0, announced));
        assertFails(Kind.OUTDATED, FAILED_OVER, starting(StoreSettings.DEFAULT));
        assertFails(Kind.OUTDATED, FAILED_OVER, starting(StoreSettings.DEFAULT));

        worker.stopAndErase();
        commit(await(starting(StoreSettings.DEFAULT)), "new");
        assertEquals(List.of("new"), standby.keys());
    }

    @Test
    void aStandbyThatLacksNothingNeedsTheSetting() {
        WorkerRun worker = await(starting(StoreSettings.DEFAULT));
        DatabaseLineage announced = commit(worker, "a");
        awaitStandby();
        failOver();

        assertFails(Kind.OUTDATED, FAILED_OVER, worker.connecting(0, announced));
        assertFails(Kind.OUTDATED, FAILED_OVER, starting(StoreSettings.DEFAULT));

        commit(await(starting(LOSSLESS)), "b");
        commit(await(starting(StoreSettings.DEFAULT)), "c");
        assertEquals(List.of("a", "b", "c"), standby.keys());
    }

    /** Reconnecting terminates the waiting session, which makes its commit visible although the standby lacks it. */
    @Test
    void aRunningWorkerUsesOnlyCommitsThatItsSynchronousStandbyHas() {
        primary.configure("synchronous_standby_names", "'*'");
        WorkerRun worker = await(starting(LOSSLESS));
        EventLoopStore store = worker.connect();
        standby.server().stop();
        Future<?> waiting = store.commit(write(P, entry("a", 1, 1, "v")));
        primary.await("select 1 from pg_stat_activity where wait_event = 'SyncRep'");

        Future<PostgresStore> reconnecting =
                worker.connecting(0, worker.startState().lineage());
        assertEquals(Kind.UNAVAILABLE, StoreTestLoop.failure(waiting).kind());
        primary.await("select 1 from entries, pg_stat_activity where wait_event = 'SyncRep'");
        assertFalse(reconnecting.isComplete());
        standby.server().start();
        DatabaseLineage announced = worker.lineage(await(reconnecting).commitCount());
        failOver();

        await(worker.connect(0, announced).commit(write(P, entry("b", 1, 1, "v"))));
        assertEquals(List.of("a", "b"), standby.keys());
    }

    @Test
    void noConnectionUsesAReadOnlyStandby() {
        nextConnections.add(standby.options());
        assertFails(Kind.STATEMENT_FAILED, "read-only standby", starting(LOSSLESS));

        WorkerRun worker = await(starting(LOSSLESS));
        awaitStandby();
        // The lane's first connection is for commits, and its second for reads.
        nextConnections.addAll(List.of(primary.options(), standby.options()));
        assertFails(
                Kind.STATEMENT_FAILED,
                "recovery is in progress",
                worker.connecting(0, worker.startState().lineage()));
    }
}
