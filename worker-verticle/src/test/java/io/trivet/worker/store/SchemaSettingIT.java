package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnectOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests {@code POSTGRES_SCHEMA} with a user who does not own the database. */
@ExtendWith(SharedPostgresExtension.class)
class SchemaSettingIT {
    private TestDatabase database;

    @BeforeEach
    void use(TestDatabase shared) {
        database = shared;
        database.sql("create role tenant login password 'tenant'");
    }

    @AfterEach
    void dropRole() {
        database.empty();
        database.sql("drop owned by tenant cascade");
        database.sql("drop role tenant");
    }

    private Future<WorkerRun> starting(String schema) {
        PgConnectOptions tenant = database.options().setUser("tenant").setPassword("tenant");
        return database.starting(
                () -> tenant, StoreSettings.DEFAULT.withDatabase(new StoreSettings.Database(schema, false, false)));
    }

    /** The name "user" is a reserved word of SQL. */
    @Test
    void workersInTwoSchemasDoNotDisturbEachOther() {
        database.sql("grant create on database trivet to tenant");
        WorkerRun first = await(starting("user"));
        EventLoopStore store = first.connect();
        WorkerRun second = await(starting("user_2"));
        EventLoopStore replaced = second.connect();
        await(starting("user_2")).stopAndErase();

        StoreTestLoop.failure(replaced.checkFence());
        await(store.commit(write(0, entry("a", 1, 1, "v"))));
        assertEquals(1, first.loop().get(() -> first.database().size()).rows());
        assertEquals(0, database.sql("select from user_2.entries").size());
        assertNotEquals(
                first.startState().lineage().identity(),
                second.startState().lineage().identity());
    }

    @Test
    void explainsMissingRightsAndNeedsOnlyToOwnTheSchema() {
        assertLacksRights();
        database.sql("create schema given");
        assertLacksRights();
        database.sql("grant usage on schema given to tenant");
        assertLacksRights();

        database.sql("alter schema given owner to tenant");
        await(await(starting("given")).connect().commit(write(0, entry("a", 1, 1, "v"))));
    }

    private void assertLacksRights() {
        String message = StoreTestLoop.failure(starting("given")).getMessage();
        assertTrue(message.contains("may not create the tables in the schema 'given'"), message);
    }
}
