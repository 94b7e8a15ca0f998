package io.trivet.worker.store;

import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.postgres.DirectoryCache;
import io.trivet.postgres.OwnPostgres;
import io.trivet.postgres.PostgresServer;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.PostgresSettings;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnectOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A worker skips the query for its fence only if no other process can raise it (rule check-fence-before-confirming).
 */
class LockedDatabaseIT {
    @Test
    void onlyTheHolderOfTheLockSkipsTheQuery(@TempDir Path dataDir) throws IOException {
        DirectoryCache.makeWorldReadable(dataDir);
        try (OwnPostgres postgres = OwnPostgres.lock(dataDir);
                TestDatabase database = new TestDatabase(PostgresServer.in(OwnPostgres.home(dataDir)))) {
            postgres.start(Map.of());
            WorkerRun owner = database.start(options("DATA_DIR", dataDir));
            assertFalse(queries(owner));

            EventLoopStore store = owner.connect();
            PgConnectOptions external = options("POSTGRES_HOST", OwnPostgres.home(dataDir));
            WorkerRun other = new WorkerRun(owner.loop(), () -> external, StoreSettings.DEFAULT, 1);
            assertRefused(database.starting(() -> external, StoreSettings.DEFAULT));
            assertRefused(other.connecting(0, owner.startState().lineage()));
            assertRefused(other.openEraser());
            await(owner.loop().onLoop(store.store()::queryFence));

            database.server().kill();
            StoreTestLoop.failure(owner.loop().onLoop(store.store()::queryFence));
            StoreTestLoop.failure(store.checkFence());
        }
    }

    @Test
    @ExtendWith(SharedPostgresExtension.class)
    void anExternalServerIsAlwaysAsked(TestDatabase database) {
        assertTrue(queries(database.start()));
    }

    /** No query ends within the turn of the event loop that has started it. */
    private static boolean queries(WorkerRun run) {
        EventLoopStore store = run.connect();
        return run.loop().get(() -> {
            Future<Void> check = store.store().checkFence();
            return check.map(!check.isComplete());
        });
    }

    private static void assertRefused(Future<?> attempt) {
        String message = StoreTestLoop.failure(attempt).getMessage();
        assertTrue(message.contains("belongs to a node with DATA_DIR"), message);
    }

    private static PgConnectOptions options(String setting, Path directory) {
        SettingGroup group = new SettingGroup("PostgreSQL", PostgresSettings.ALL, PostgresSettings.RULES);
        return new PostgresSettings(
                        Configuration.read(JsonObject.of(setting, directory.toString()), Map.of(), List.of(group)))
                .options();
    }
}
