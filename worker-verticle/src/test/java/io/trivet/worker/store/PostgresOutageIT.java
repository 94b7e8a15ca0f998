package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.data.Bytes;
import io.trivet.fixture.Waits;
import io.trivet.postgres.PostgresServer;
import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.OldSessionTerminator;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Stops, kills, pauses and disconnects PostgreSQL. No acknowledged write may be lost, and no write may commit late. */
class PostgresOutageIT {
    private static final int P = 4;

    /** The connect timeout must expire on a paused server, but not on a busy server. */
    private static final StoreSettings SHORT_TIMEOUTS = new StoreSettings(
            6, 256, 1 << 20, 500, 1, 3_000, StoreSettings.Database.DEFAULT, StoreSettings.DEFAULT.log());

    private final PostgresServer server = PostgresServer.temporary();
    private final TestDatabase database = new TestDatabase(server);
    private WorkerRun process;
    private EventLoopStore store;

    @BeforeEach
    void start() {
        process = database.start(1, StoreSettings.DEFAULT);
        store = process.connect();
    }

    @AfterEach
    void end() {
        server.unpause();
        database.close();
        server.close();
    }

    @Test
    void aServerRestartClosesTheStoreButKeepsData() {
        await(store.commit(write(P, entry("a", 1, 1, "v"))));
        server.stop();
        assertEquals(Kind.UNAVAILABLE, StoreTestLoop.failure(store.checkFence()).kind());
        assertEquals(
                Kind.UNAVAILABLE,
                StoreTestLoop.failure(store.commit(write(P, entry("b", 1, 1, "v"))))
                        .kind());
        assertEquals(
                Kind.UNAVAILABLE,
                StoreTestLoop.failure(process.connecting(0, process.lineage(1))).kind());
        server.start();
        EventLoopStore again = process.connect(0, process.lineage(1));
        assertTrue(await(again.read(P, List.of(Bytes.utf8("a")))).get(0).isPresent());
        await(again.commit(write(P, entry("b", 1, 1, "v"))));
        process.loop()
                .awaitThat(() -> process.database().size().map(size -> true).otherwise(false));
    }

    @Test
    void acknowledgedWritesSurviveACrash() {
        List<Future<CommitResult>> all = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            all.add(store.commit(write(P, entry("key-" + i, 1, 1, "v"))));
        }
        await(all.get(500));
        server.kill();
        StoreTestLoop.failure(store.checkFence());
        server.start();
        EventLoopStore again = process.connect();
        List<String> stored = database.keys();
        for (int i = 0; i < all.size(); i++) {
            assertTrue(all.get(i).isComplete());
            assertTrue(all.get(i).failed() || stored.contains("key-" + i), "lost: " + i);
        }
        assertTrue(again.store().commitCount() >= store.store().commitCount());
    }

    @Test
    void statementsCompleteInOrderAfterAPause() {
        WorkerRun patient = database.start();
        EventLoopStore connected = patient.connect();
        server.pause();
        List<Future<?>> asked = List.of(
                connected.commit(write(P, entry("a", 1, 1, "one"))),
                connected.commit(write(P, entry("a", 1, 2, "two"))),
                connected.checkFence(),
                connected.read(P, List.of(Bytes.utf8("a"))));
        connected.loop().get(() -> Future.succeededFuture());
        assertFalse(asked.stream().anyMatch(Future::isComplete));
        server.unpause();
        asked.forEach(Waits::await);
        assertEquals(
                2,
                await(connected.read(P, List.of(Bytes.utf8("a"))))
                        .get(0)
                        .orElseThrow()
                        .stamp()
                        .step());
    }

    @Test
    void aWriteTimesOutOnAPausedServer() {
        WorkerRun impatient = database.start(1, SHORT_TIMEOUTS);
        EventLoopStore connected = impatient.connect();
        server.pause();
        Future<?> commit = connected.commit(write(P, entry("a", 1, 1, "v")));
        StoreException silent = StoreTestLoop.failure(commit);
        assertEquals(Kind.UNAVAILABLE, silent.kind());
        assertTrue(silent.getMessage().contains("not answered"), silent.getMessage());
        assertEquals(
                Kind.UNAVAILABLE,
                StoreTestLoop.failure(
                                impatient.connecting(0, impatient.startState().lineage()))
                        .kind());
        server.unpause();
        EventLoopStore again = database.start().connect();
        int rows = database.keys().size();
        assertEquals(
                rows,
                await(again.listKeys(P, new KeySelection.All(Bytes.EMPTY), 10))
                        .keys()
                        .size());
        await(again.commit(write(P, entry("b", 1, 1, "v"))));
        assertEquals(rows + 1, database.keys().size(), "the old store committed nothing later");
    }

    @Test
    void aQueryTimesOutOnAPausedServer() {
        EventLoopStore connected = database.start(1, SHORT_TIMEOUTS).connect();
        server.pause();
        assertEquals(
                Kind.UNAVAILABLE, StoreTestLoop.failure(connected.checkFence()).kind());
    }

    @Test
    void losingAnySessionClosesTheStore() {
        for (String session : List.of(
                OldSessionTerminator.commitLabel(0),
                OldSessionTerminator.readLabel(0),
                OldSessionTerminator.scanLabel(0))) {
            EventLoopStore connected = process.connect();
            database.sql(
                    "select pg_terminate_backend(pid, 5000) from pg_stat_activity where application_name = $1",
                    session + " in public");
            connected
                    .loop()
                    .awaitThat(() ->
                            connected.store().checkFence().map(own -> false).otherwise(true));
            assertEquals(
                    Kind.UNAVAILABLE,
                    StoreTestLoop.failure(connected.commit(write(P, entry("a", 1, 1, "v"))))
                            .kind());
        }
    }

    @Test
    void closingFailsPendingWritesAndEndsAllSessions() {
        Future<CommitResult> commit = store.loop().onLoop(() -> {
            Future<CommitResult> begun = store.store().commit(write(P, entry("a", 1, 1, "v")));
            return store.store().close().compose(closed -> begun);
        });
        assertEquals(Kind.UNAVAILABLE, StoreTestLoop.failure(commit).kind());
        StoreTestLoop.failure(store.checkFence());
        database.await("select 1 where not exists"
                + " (select from pg_stat_activity where application_name like 'trivet lane %')");
    }

    @Test
    void aConnectFailureNamesTheServer() {
        server.stop();
        StoreException failure = StoreTestLoop.failure(database.starting());
        assertEquals(Kind.UNAVAILABLE, failure.kind());
        assertTrue(failure.getMessage().contains("cannot connect to 127.0.0.1:"), failure.getMessage());
    }
}
