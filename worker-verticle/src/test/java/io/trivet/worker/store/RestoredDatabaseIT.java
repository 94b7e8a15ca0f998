package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.RestoredDatabaseCheck;
import io.trivet.postgres.PostgresServer;
import io.trivet.worker.store.TestDatabase.WorkerRun;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks with real backups that the lineage reveals a restored or copied database. */
class RestoredDatabaseIT {
    private static final int P = 4;
    private static final int OTHERS = 2;
    private static final int ANY_PORT = 0;

    private final PostgresServer server = PostgresServer.temporary();
    private final TestDatabase database = new TestDatabase(server);

    @AfterEach
    void end() {
        database.close();
        server.close();
    }

    /**
     * @param announced the lineage that other workers have seen
     */
    private static RestoredDatabaseCheck.Verdict checkLineage(WorkerRun started, DatabaseLineage announced) {
        return RestoredDatabaseCheck.checkAtStart(
                started.startState().lineage(), List.of(Optional.of(announced)), OTHERS);
    }

    private static void assertRejected(String reason, RestoredDatabaseCheck.Verdict verdict) {
        String message = assertInstanceOf(RestoredDatabaseCheck.Verdict.Mismatch.class, verdict)
                .reason();
        assertTrue(message.contains(reason), message);
    }

    private static DatabaseLineage commitTimes(WorkerRun process, int commits) {
        EventLoopStore store = process.connect();
        for (int step = 1; step <= commits; step++) {
            await(store.commit(write(P, entry("a", 1, step, "v"))));
        }
        return process.lineage(store.store().commitCount());
    }

    private PostgresServer backUp() throws IOException {
        Path directory = Files.createTempDirectory("trivet-backup");
        server.stop();
        server.copyTo(directory);
        server.start();
        return PostgresServer.in(directory);
    }

    private void discard(PostgresServer copy, TestDatabase copyDatabase) {
        copyDatabase.close();
        copy.stopImmediately();
        copy.delete();
    }

    @Test
    void aDatabasePassesAfterACrash() {
        DatabaseLineage announced = commitTimes(database.start(), 3);
        server.kill();
        server.start();
        assertInstanceOf(RestoredDatabaseCheck.Verdict.Serve.class, checkLineage(database.start(), announced));
    }

    @Test
    void detectsARestoredBackup() throws IOException {
        commitTimes(database.start(), 2);
        PostgresServer backup = backUp();
        DatabaseLineage announced = commitTimes(database.start(), 1);
        server.stop();
        backup.start();
        TestDatabase restored = new TestDatabase(backup);
        try {
            assertRejected("restored from a backup", checkLineage(restored.start(), announced));
        } finally {
            discard(backup, restored);
        }
    }

    @Test
    void detectsARunningCopy() throws IOException {
        commitTimes(database.start(), 2);
        PostgresServer copy = backUp();
        copy.start(ANY_PORT);
        TestDatabase clone = new TestDatabase(copy);
        try {
            WorkerRun original = database.start();
            WorkerRun copied = clone.start();
            assertEquals(
                    original.startState().lineage().incarnation(),
                    copied.startState().lineage().incarnation());
            assertRejected(
                    "a copy of its database",
                    checkLineage(copied, original.startState().lineage()));
            assertRejected(
                    "a copy of its database",
                    checkLineage(original, copied.startState().lineage()));
        } finally {
            discard(copy, clone);
        }
    }

    @Test
    void aRunningWorkerDoesNotReconnectToABackup() throws IOException {
        WorkerRun process = database.start();
        commitTimes(process, 1);
        PostgresServer backup = backUp();
        DatabaseLineage announced = commitTimes(process, 1);
        int port = server.port().orElseThrow();
        server.stop();
        backup.start(port);
        TestDatabase restored = new TestDatabase(backup);
        try {
            StoreException failure = StoreTestLoop.failure(process.connecting(0, announced));
            assertEquals(Kind.OUTDATED, failure.kind());
            assertTrue(failure.getMessage().contains("restored from a backup"), failure.getMessage());
            assertEquals(
                    1, restored.sql("select fence from fences where fence = 2").size(), "nothing was raised");
        } finally {
            discard(backup, restored);
        }
    }
}
