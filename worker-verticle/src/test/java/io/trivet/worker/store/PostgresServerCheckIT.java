package io.trivet.worker.store;

import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that can lose commits is rejected unless the settings allow it. */
@ExtendWith(SharedPostgresExtension.class)
class PostgresServerCheckIT {
    private TestDatabase database;

    @BeforeEach
    void use(TestDatabase shared) {
        database = shared;
    }

    @AfterEach
    void resetSettings() {
        database.reset();
        database.sql("alter role current_user reset all");
    }

    @ParameterizedTest
    @CsvSource({"fsync, off", "full_page_writes, off", "synchronous_commit, off", "zero_damaged_pages, on"})
    void rejectsUnsafeSettingsUnlessAllowed(String setting, String value) {
        WorkerRun process = database.start();
        database.configure(setting, "'" + value + "'");
        for (StoreException failure : new StoreException[] {
            StoreTestLoop.failure(database.starting()),
            StoreTestLoop.failure(process.connecting(0, process.startState().lineage()))
        }) {
            assertEquals(Kind.UNSUPPORTED, failure.kind());
            assertTrue(failure.getMessage().contains(setting + " is " + value), failure.getMessage());
        }
        StoreSettings trusting = StoreSettings.DEFAULT.withDatabase(new StoreSettings.Database("public", false, true));
        await(database.start(1, trusting).connect().checkFence());
    }

    /** The server has PostgreSQL's default of 100 connections, of which 3 are reserved. */
    @Test
    void rejectsAServerWithTooFewConnections() {
        EventLoopStore running = database.start(6, StoreSettings.DEFAULT).connect();
        StoreException failure = StoreTestLoop.failure(database.starting(7, StoreSettings.DEFAULT));
        assertEquals(Kind.UNSUPPORTED, failure.kind());
        assertTrue(failure.getMessage().contains("Raise max_connections by at least 3"), failure.getMessage());
        await(running.checkFence());
    }

    @ParameterizedTest
    @CsvSource({"local", "remote_write"})
    void aLosslessFailoverNeedsCommitsThatWaitForTheStandby(String level) {
        database.sql("alter role current_user set synchronous_commit = " + level);
        StoreSettings lossless = StoreSettings.DEFAULT.withDatabase(new StoreSettings.Database("public", true, false));
        String refusal = StoreTestLoop.failure(database.starting(1, lossless)).getMessage();
        assertTrue(refusal.contains("synchronous_commit is " + level), refusal);
        assertEquals(level, effectiveSetting(database.start().connect(), "synchronous_commit"));
    }

    /** A role's settings override the server's. */
    @Test
    void checksTheEffectiveSettingsOfTheSession() {
        database.sql("alter role current_user set synchronous_commit = off");
        assertEquals(
                Kind.UNSUPPORTED, StoreTestLoop.failure(database.starting()).kind());
    }

    @Test
    void pinsSynchronousCommitForTheSession() {
        EventLoopStore store = database.start().connect();
        database.configure("synchronous_commit", "'off'");
        assertEquals("on", effectiveSetting(store, "synchronous_commit"));
    }

    /** The timeout would end the sessions of an idle worker. */
    @Test
    void disablesTheIdleSessionTimeout() {
        database.sql("alter role current_user set idle_session_timeout = '1h'");
        assertEquals("0", effectiveSetting(database.start().connect(), "idle_session_timeout"));
    }

    private String effectiveSetting(EventLoopStore store, String setting) {
        database.sql("create table seen (value text)");
        database.sql("create function look() returns trigger language plpgsql as"
                + " $$ begin insert into seen values (current_setting('" + setting + "')); return null; end $$");
        database.sql("create trigger looking after update on fences for each row execute function look()");
        await(store.saveLastSeen(Optional.empty(), List.of()));
        return database.sql("select value from seen").get(0).getString(0);
    }

    @Test
    void overridesRoleDefaults() {
        database.sql("alter role current_user set default_transaction_isolation = 'serializable'");
        database.sql("alter role current_user set default_transaction_read_only = on");
        database.sql("alter role current_user set statement_timeout = 1");
        WorkerRun process = database.start();
        await(process.connect().saveLastSeen(Optional.empty(), List.of()));
    }

    /** pg_dump holds an access share lock on every table until it finishes. */
    @Test
    void aDumpDoesNotBlockConnecting() {
        WorkerRun process = database.start();
        PgConnection dump = database.session();
        database.sql(dump, "begin");
        for (Row table : database.sql("select tablename from pg_tables where schemaname = 'public'")) {
            database.sql(dump, "lock table " + table.getString(0) + " in access share mode");
        }
        await(process.connect().saveLastSeen(Optional.empty(), List.of()));
        await(database.start().connect().saveLastSeen(Optional.empty(), List.of()));
        database.sql(dump, "rollback");
    }
}
