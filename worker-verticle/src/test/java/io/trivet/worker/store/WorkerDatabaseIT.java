package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.promised;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterPolicy;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.StoredUsers;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnectOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a worker starts on a database and takes it over from earlier processes. */
@ExtendWith(SharedPostgresExtension.class)
class WorkerDatabaseIT {
    private static final int P = 4;
    private static final UUID OTHER = new UUID(7, 7);

    private TestDatabase database;

    @BeforeEach
    void use(TestDatabase shared) {
        database = shared;
    }

    @Test
    void eachStartIsCountedAndGetsANewNonce() {
        DatabaseLineage first = database.start().startState().lineage();
        DatabaseLineage second = database.start().startState().lineage();
        assertEquals(1, first.incarnation());
        assertEquals(2, second.incarnation());
        assertEquals(first.identity(), second.identity());
        assertNotEquals(first.nonce(), second.nonce());
    }

    @Test
    void aNewDatabaseHasNoSavedState() {
        WorkerDatabase.StartState state = database.start().startState();
        assertEquals(Optional.empty(), state.map());
        assertEquals(Map.of(), state.seenLineages());
        assertEquals(List.of(0L), state.laneCommits());
        assertEquals(0, state.lineage().commitCount());
    }

    @Test
    void eachDatabaseHasItsOwnIdentity() {
        UUID first = database.start().startState().lineage().identity();
        database.empty();
        assertNotEquals(first, database.start().startState().lineage().identity());
    }

    @Test
    void theCommitCountSurvivesAChangeOfLaneCount() {
        WorkerRun three = start(3);
        for (int lane = 0; lane < 3; lane++) {
            EventLoopStore store = three.connect(lane, three.startState().lineage());
            for (int i = 0; i <= lane; i++) {
                await(store.commit(write(lane, entry("a" + i, 1, 1, "v"))));
            }
        }
        WorkerDatabase.StartState two = start(2).startState();
        assertEquals(List.of(1L, 2L), two.laneCommits());
        assertEquals(6, two.lineage().commitCount());
        WorkerDatabase.StartState four = start(4).startState();
        assertEquals(List.of(1L, 2L, 3L, 0L), four.laneCommits());
    }

    @Test
    void changingTheLaneCountKeepsDataAndFencesOldLanes() {
        WorkerRun three = start(3);
        EventLoopStore last = three.connect(2, three.startState().lineage());
        await(last.commit(ReplicaStorage.Write.acceptorState(2, promised(3), false)));
        await(last.commit(write(2, entry("a", 1, 1, "v"))));
        long fence = fence(2);
        WorkerRun two = start(2);
        assertEquals(fence + 1, fence(2), "the fence of a retired lane is raised too");
        EventLoopStore first = two.connect(0, two.startState().lineage());
        assertEquals(Map.of(2, promised(3)), await(first.recover()));
        assertTrue(await(first.read(2, List.of(entry("a", 1, 1, "v").key())))
                .get(0)
                .isPresent());
        assertEquals(Map.of(), await(two.connect(1, two.startState().lineage()).recover()));
    }

    private WorkerRun start(int lanes) {
        return database.start(lanes, StoreSettings.DEFAULT);
    }

    private long fence(int lane) {
        return database.sql("select fence from fences where lane = $1", lane)
                .get(0)
                .getLong(0);
    }

    @Test
    void aStartTerminatesThePreviousProcessSessions() {
        WorkerRun old = database.start();
        EventLoopStore store = old.connect();
        database.start();
        StoreTestLoop.failure(store.checkFence());
        // The old process reconnects briefly to check who owns the database.
        database.await("select 1 from pg_stat_activity where application_name like 'trivet %' having count(*) = 1");
        old.loop().awaitThat(() -> Future.succeededFuture(!old.exitReasons().isEmpty()));
        assertTrue(
                old.exitReasons().get(0).contains("another process has started on"),
                old.exitReasons().get(0));
    }

    @Test
    void savedMapAndLineagesAreOverwrittenOnlyByNewerValues() {
        EventLoopStore store = database.start().connect();
        DatabaseLineage further = new DatabaseLineage(OTHER, 3, 30, 100);
        await(store.saveLastSeen(Optional.of(map(5)), List.of(further)));
        await(store.saveLastSeen(Optional.of(map(4)), List.of(new DatabaseLineage(OTHER, 2, 20, 90))));
        await(store.saveLastSeen(Optional.empty(), List.of(new DatabaseLineage(OTHER, 3, 31, 100))));
        WorkerDatabase.StartState state = database.start().startState();
        assertEquals(Optional.of(map(5)), state.map());
        assertEquals(Map.of(OTHER, further), state.seenLineages());
    }

    @Test
    void sqlMergesLineagesLikeJava() {
        EventLoopStore store = database.start().connect();
        List<DatabaseLineage> lineages = List.of(
                new DatabaseLineage(OTHER, 3, 30, 100),
                new DatabaseLineage(OTHER, 2, 20, 110),
                new DatabaseLineage(OTHER, 4, 40, 90),
                new DatabaseLineage(OTHER, 4, 41, 120));
        lineages.forEach(lineage -> await(store.saveLastSeen(Optional.empty(), List.of(lineage))));
        DatabaseLineage merged =
                lineages.stream().reduce(DatabaseLineage::merge).orElseThrow();
        assertEquals(Map.of(OTHER, merged), database.start().startState().seenLineages());
    }

    private static ClusterMap map(long version) {
        PartitionConfig config = PartitionConfig.of(1, WorkerSet.of(1));
        WorkerInfo worker = new WorkerInfo(1, OTHER, "w1", 3, 100, WorkerInfo.State.ACTIVE, "http://here", "zone");
        return new ClusterMap(
                new ClusterMap.Header(
                        Release.OWN.lowest(),
                        new UUID(1, 1),
                        version,
                        ClusterPolicy.of(1),
                        2,
                        ClusterMap.NEVER_RECOVERED,
                        List.of()),
                List.of(worker),
                List.of(new ClusterMap.Assignment(config, 1)),
                config,
                StoredUsers.NONE);
    }

    @Test
    void erasingChangesTheIdentityAndKeepsTheMap() {
        WorkerRun old = database.start();
        EventLoopStore store = old.connect();
        await(store.commit(ReplicaStorage.Write.acceptorState(P, promised(3), false)));
        await(store.commit(write(P, entry("a", 1, 1, "v"))));
        await(store.saveLastSeen(Optional.of(map(5)), List.of()));
        old.stopAndErase();
        WorkerRun fresh = database.start();
        assertNotEquals(
                old.startState().lineage().identity(),
                fresh.startState().lineage().identity());
        assertEquals(1, fresh.startState().lineage().incarnation());
        assertEquals(Optional.of(map(5)), fresh.startState().map());
        assertEquals(Map.of(), await(fresh.connect().recover()));
        assertEquals(List.of(), database.keys());
    }

    @Test
    void theDatabaseOfARunningWorkerIsNotErased() {
        WorkerRun running = database.start();
        String refusal = StoreTestLoop.failure(running.openEraser()).getMessage();
        assertTrue(refusal.contains("a running worker uses the database"), refusal);
        await(running.connect().checkFence());
    }

    /** The state after {@code pg_upgrade} of a server that had failed over twice. */
    @Test
    void acceptsAReturnToTheFirstTimeline() {
        WorkerRun running = database.start();
        database.sql("update node set timeline = 3");
        await(running.connect().checkFence());
        assertEquals(1, database.sql("select timeline from node").get(0).getLong(0));
    }

    @Test
    void acceptsTheAdditionsOfALaterRelease() {
        database.start();
        database.sql("update node set schema_version = 1000");
        for (var table : database.sql("select tablename::text from pg_tables where schemaname = 'public'")) {
            database.sql("alter table " + table.getString(0) + " add column added int not null default 0");
        }
        await(database.start().connect().commit(write(P, entry("a", 1, 1, "v"))));
        assertEquals(List.of("a"), database.keys());
        assertEquals(
                1000, database.sql("select schema_version from node").get(0).getInteger(0));
    }

    @ParameterizedTest
    @CsvSource({"1000, 7.0.0, cannot be undone", "4, 1.3.0, into a new cluster", "0, 1.3.0, into a new cluster"})
    void rejectsAnotherReleaseAndLeavesItsWorkerRunning(int version, String release, String advice) {
        EventLoopStore running = database.start().connect();
        await(running.commit(write(P, entry("a", 1, 1, "v"))));
        database.sql("update node set cluster_version = %d, release = '%s'".formatted(version, release));
        String state = "select node::text || fences::text from node, fences";
        String before = database.sql(state).get(0).getString(0);

        StoreException failure = StoreTestLoop.failure(database.starting());

        assertEquals(Kind.OTHER_RELEASE, failure.kind());
        assertTrue(failure.getMessage().contains("Trivet " + release), failure.getMessage());
        assertTrue(failure.getMessage().contains(advice), failure.getMessage());
        assertEquals(before, database.sql(state).get(0).getString(0));
        assertEquals(List.of("a"), database.keys());
        await(running.checkFence());
    }

    @Test
    void aFailedStartIsRolledBack() {
        WorkerDatabase.StartState first = database.start().startState();
        database.sql("alter table node add check (incarnation < 2)");
        StoreTestLoop.failure(database.starting());
        database.sql("alter table node drop constraint node_incarnation_check");
        assertEquals(
                first.lineage().incarnation() + 1,
                database.start().startState().lineage().incarnation());
        assertEquals(2, fence(0));
    }

    @Test
    void needsNoPrivilegesBeyondOwningTheDatabase() {
        database.sql("create role plain login password 'plain'");
        database.sql("create database plain owner plain");
        try {
            PgConnectOptions plain =
                    database.options().setDatabase("plain").setUser("plain").setPassword("plain");
            WorkerRun old = database.start(plain);
            EventLoopStore store = old.connect();
            await(store.commit(write(P, entry("a", 1, 1, "v"))));
            EventLoopStore next = database.start(plain).connect();
            StoreTestLoop.failure(store.checkFence());
            assertEquals(1, await(next.readRange(P, Bytes.EMPTY, 10)).rows().size());
        } finally {
            database.sql("drop database plain with (force)");
            database.sql("drop role plain");
        }
    }

    @Test
    void theSizeIsEstimated() {
        WorkerRun process = database.start();
        await(process.connect().commit(write(P, entry("a", 1, 1, "v"), entry("b", 1, 1, "v"))));
        database.sql("analyze rows");
        WorkerDatabase.Size size = process.loop().get(() -> process.database().size());
        assertEquals(2, size.rows());
        assertTrue(size.bytes() > 0);
    }

    @Test
    void retakesTheOwnershipLockAfterItsSessionEnds() {
        WorkerRun process = database.start();
        database.sql("select pg_terminate_backend(pid, 5000) from pg_stat_activity"
                + " where application_name = 'trivet anchor in public'");
        database.await("select 1 from pg_locks where locktype = 'advisory' and granted");
        process.loop()
                .awaitThat(() -> process.database().size().map(size -> true).otherwise(false));
        assertEquals(List.of(), process.exitReasons());
    }
}
