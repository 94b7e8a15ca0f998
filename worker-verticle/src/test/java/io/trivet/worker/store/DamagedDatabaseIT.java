package io.trivet.worker.store;

import static io.trivet.core.data.TestRows.entry;
import static io.trivet.core.data.TestRows.write;
import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.postgres.PostgresServer;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Damage must be distinguished from other errors, because reconnecting does not help. */
class DamagedDatabaseIT {
    private static final int P = 4;
    private static final int PAGE = 8192;

    @Test
    void reportsACorruptPageAsDamage() throws IOException {
        try (PostgresServer server = PostgresServer.temporary()) {
            TestDatabase database = new TestDatabase(server);
            await(database.start().connect().commit(write(P, entry("a", 1, 1, "v"))));
            String file = database.sql(
                            "select current_setting('data_directory') || '/' || pg_relation_filepath('rows')")
                    .get(0)
                    .getString(0);
            database.sql("checkpoint");
            server.stop();
            try (FileChannel channel = FileChannel.open(Path.of(file), StandardOpenOption.WRITE)) {
                byte[] damage = new byte[PAGE];
                Arrays.fill(damage, (byte) 0x5A);
                channel.write(ByteBuffer.wrap(damage), 0);
            }
            server.start();
            StoreException failure =
                    StoreTestLoop.failure(database.start().connect().digest(P, Bytes.EMPTY, 1_000));
            assertEquals(Kind.DAMAGED, failure.kind());
            assertTrue(failure.getMessage().contains("the database is damaged: "), failure.getMessage());
            database.close();
        }
    }
}
