package io.trivet.worker.store;

import static io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus.CONFLICT;
import static io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus.STORED;
import static io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus.SUPERSEDED;
import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.TestRows;
import io.trivet.fixture.Waits;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests pipelining and batching against a real PostgreSQL. */
@ExtendWith(SharedPostgresExtension.class)
class CommitPipelineTest {
    private static final int P = 4;

    private TestDatabase database;
    private EventLoopStore store;

    @BeforeEach
    void connect(TestDatabase shared) {
        database = shared;
        store = database.start().connect();
    }

    /** Each statement is its own transaction, so only the commit count stops the second statement. */
    @Test
    void aPipelinedStatementDoesNothingIfItsPredecessorFails() {
        database.sql("alter table rows add check (key <> 'bad')");
        List<Future<CommitResult>> all = twoInFlight("bad", "good");
        all.add(store.commit(write(P, entry("waiting", 1, 1, "v"))));
        assertEquals(Kind.STATEMENT_FAILED, StoreTestLoop.failure(all.get(0)).kind());
        all.forEach(StoreTestLoop::failure);
        assertEquals(List.of(), database.keys());
        StoreTestLoop.failure(store.commit(write(P, entry("later", 1, 1, "v"))));
    }

    @Test
    void pipelinedStatementsBothCommit() {
        twoInFlight("bad", "good").forEach(Waits::await);
        assertEquals(List.of("bad", "good"), database.keys());
    }

    /** A table lock blocks the first statement until both have been sent. */
    private List<Future<CommitResult>> twoInFlight(String first, String second) {
        PgConnection blocker = database.session();
        database.sql(blocker, "begin; lock table rows in share mode");
        List<Future<CommitResult>> all = new ArrayList<>();
        all.add(store.commit(write(P, entry(first, 1, 1, "v"))));
        database.await("select 1 from pg_stat_activity where wait_event_type = 'Lock'");
        all.add(store.commit(write(P, entry(second, 1, 1, "v"))));
        store.loop()
                .awaitThat(() -> Future.succeededFuture(store.store().stats().inFlight() == 2));
        database.sql(blocker, "commit");
        return all;
    }

    /** PostgreSQL sends a statement's rows before it commits, so the rows alone do not prove success. */
    @Test
    void reportsAFailureAtCommitTime() {
        database.sql("create function refuse() returns trigger language plpgsql as"
                + " $$ begin raise 'not this one'; end $$");
        database.sql("create constraint trigger refusing after insert on rows deferrable initially deferred"
                + " for each row execute function refuse()");
        StoreException failure = StoreTestLoop.failure(store.commit(write(P, entry("a", 1, 1, "v"))));
        assertTrue(failure.getMessage().contains("not this one"), failure.getMessage());
        assertEquals(List.of(), database.keys());
    }

    /** A user's trigger or rule can cause this. */
    @Test
    void detectsSilentlySkippedRows() {
        database.sql("create function skip() returns trigger language plpgsql as $$ begin return null; end $$");
        database.sql("create trigger skipping before insert on rows for each row when (new.key = 'lost')"
                + " execute function skip()");
        StoreException failure =
                StoreTestLoop.failure(store.commit(write(P, entry("a", 1, 1, "v"), entry("lost", 1, 1, "v"))));
        assertEquals(Kind.STATEMENT_FAILED, failure.kind());
    }

    @Test
    void batchesWritesOfOneTurn() {
        long before = store.store().commitCount();
        List<Future<CommitResult>> all = together(
                write(P, entry("a", 1, 1, "a1")),
                ReplicaStorage.Write.acceptorState(P, TestRows.promised(5), false),
                write(P + 1, entry("a", 1, 1, "elsewhere")),
                ReplicaStorage.Write.acceptorState(P, TestRows.promised(6), false),
                write(P, entry("b", 1, 1, "b1")));
        all.forEach(Waits::await);
        assertEquals(before + 1, store.store().commitCount());
        assertEquals(TestRows.promised(6), await(store.recover()).get(P));
        assertEquals(List.of("a", "b", "a"), database.keys());
    }

    @Test
    void storesTheHighestStampOfAKeyInABatch() {
        await(store.commit(write(P, entry("stored", 5, 5, "v"))));
        List<Future<CommitResult>> all = together(
                write(P, entry("a", 1, 2, "two"), entry("stored", 5, 5, "other")),
                write(P, entry("a", 1, 3, "three"), entry("stored", 5, 5, "v")),
                write(P, entry("a", 1, 1, "one")),
                write(P, entry("a", 1, 3, "three")),
                write(P, entry("a", 1, 3, "another three")));
        assertEquals(
                List.of(
                        List.of(SUPERSEDED, CONFLICT),
                        List.of(STORED, CONFLICT),
                        List.of(SUPERSEDED),
                        List.of(STORED),
                        List.of(CONFLICT)),
                outcomes(all));
    }

    @Test
    void clearsAPartitionInSubmissionOrder() {
        List<Future<CommitResult>> all = together(
                write(P, entry("before", 1, 1, "v")),
                ReplicaStorage.Write.acceptorState(P, TestRows.promised(3), true),
                write(P, entry("after", 1, 1, "v")),
                ReplicaStorage.Write.removal(P, Bytes.utf8("before"), TestRows.stamp(1, 1)),
                ReplicaStorage.Write.removal(P, Bytes.utf8("after"), TestRows.stamp(1, 1)),
                write(P, entry("last", 1, 1, "v")));
        all.forEach(Waits::await);
        assertEquals(List.of("last"), database.keys());
    }

    @Test
    void statementsAreBounded() {
        List<ReplicaStorage.Write> writes = new ArrayList<>();
        for (int i = 0; i < 1_200; i++) {
            writes.add(write(P, entry("key-" + i, 1, 1, "v")));
        }
        long before = store.store().commitCount();
        together(writes.toArray(ReplicaStorage.Write[]::new)).forEach(Waits::await);
        assertEquals(before + 3, store.store().commitCount());
        PostgresStore.Stats stats = store.store().stats();
        assertEquals(1_200, stats.rows());
        assertTrue(stats.totalCommitMicros() > stats.lastCommitMicros());
    }

    @Test
    void anOversizedWriteIsNotSplit() {
        Row.Entry[] entries = new Row.Entry[1_000];
        for (int i = 0; i < entries.length; i++) {
            entries[i] = entry("key-" + i, 1, 1, "v".repeat(10_000));
        }
        long before = store.store().commitCount();
        await(store.commit(write(P, entries)));
        assertEquals(before + 1, store.store().commitCount());
        assertEquals(1_000, database.keys().size());
    }

    /** Submits all writes within one turn of the event loop. */
    private List<Future<CommitResult>> together(ReplicaStorage.Write... writes) {
        return store.loop().get(() -> {
            List<Future<CommitResult>> all = new ArrayList<>();
            for (ReplicaStorage.Write write : writes) {
                all.add(store.store().commit(write));
            }
            return Future.succeededFuture(all);
        });
    }

    private static List<List<RowStatus>> outcomes(List<Future<CommitResult>> all) {
        return all.stream().map(Waits::await).map(CommitResult::rows).toList();
    }
}
