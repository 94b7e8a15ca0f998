package io.trivet.worker.store;

import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.Waits;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import io.trivet.transport.message.NodeFacts.OpenTransaction;
import io.trivet.transport.message.NodeFacts.Postgres;
import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The workers here log in as the owner of their database, without further privileges. */
@ExtendWith(SharedPostgresExtension.class)
class PostgresFactsIT {
    private TestDatabase database;
    private WorkerRun worker;

    @BeforeEach
    void start(TestDatabase shared) {
        database = shared;
        database.sql("alter schema public owner to " + shared.server().access().user());
        worker = startOn(shared.server().access().database());
    }

    @AfterEach
    void resetSettings() {
        database.reset();
    }

    private WorkerRun startOn(String name) {
        PostgresAccess owner = database.server().access();
        return database.start(
                database.options().setDatabase(name).setUser(owner.user()).setPassword(owner.password()));
    }

    /** Retries, because the query's time limit can pass on a busy machine. */
    private static Postgres facts(WorkerRun run) {
        return Waits.within(Duration.ofSeconds(20))
                .until(() -> await(ask(run).otherwiseEmpty()), facts -> facts != null);
    }

    private static Future<Postgres> ask(WorkerRun run) {
        return run.loop().onLoop(() -> run.database().facts());
    }

    @Test
    void findsSettingsThatChangeAfterTheStart() {
        Postgres healthy = facts(worker);
        assertTrue(healthy.tested()
                && healthy.settings().checksums()
                && healthy.settings().autovacuum());
        assertEquals(List.of(), healthy.settings().unsafe());

        database.configure("autovacuum", "'off'");
        database.configure("synchronous_commit", "'off'");
        Waits.awaitThat(() -> facts(worker).settings().unsafe().equals(List.of("synchronous_commit is off")));
        assertFalse(facts(worker).settings().autovacuum());
    }

    @Test
    void estimatesTheSizesOfGroups() {
        Supplier<Map<String, Long>> sizes =
                () -> await(worker.loop().onLoop(() -> worker.database().groupSizes()));
        assertEquals(Map.of(), sizes.get());
        database.sql("""
                insert into rows (partition, fill, ballot, step, version, digest, state, value, key)
                select 0, 0, 1, 1, 1, 1, '', '', convert_to(case n % 4 when 0 then '@42/' else 'b/' end || n, 'utf8')
                from generate_series(1, 101000) n""");
        database.sql("analyze rows");
        assertEquals(Set.of("@42"), sizes.get().keySet());
        assertEquals(25, sizes.get().get("@42"), 8);
    }

    @Test
    void findsTheTransactionOfAnotherUser() {
        assertTrue(facts(worker).oldestTransaction().isEmpty());
        PgConnection dump = database.session();
        database.sql(dump, "begin isolation level repeatable read; select from node");
        database.sql("select pg_current_xact_id()");

        OpenTransaction open = facts(worker).oldestTransaction().orElseThrow();
        assertTrue(open.holder().contains("session " + dump.processId()), open.holder());
        assertTrue(open.laterWrites() >= 1);
    }

    /** A restart stands for a server from the same disk image: both keep the system identifier. */
    @Test
    void theIdNamesOneRunningServer() {
        PostgresServer server = database.server();
        String id = facts(worker).serverId();
        database.sql("create database second owner " + server.access().user());
        assertEquals(id, facts(startOn("second")).serverId());
        database.sql("drop database second with (force)");

        server.stop();
        server.start();
        assertNotEquals(id, facts(worker).serverId());
    }

    @Test
    void aPausedServerGetsOnlyOneQuery() {
        database.server().pause();
        try {
            assertEquals(
                    StoreException.Kind.UNAVAILABLE,
                    StoreTestLoop.failure(ask(worker)).kind());
            assertTrue(worker.loop()
                    .get(() -> Future.succeededFuture(worker.database().facts().failed())));
        } finally {
            database.server().unpause();
        }
        assertTrue(facts(worker).tested());
    }
}
