package io.trivet.worker.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.fixture.Waits;
import io.trivet.postgres.PostgresAccess;
import io.trivet.worker.store.connection.PostgresConnections;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.pgclient.PgConnectOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A worker refuses to start behind a real PgBouncer, however that is configured. */
@ExtendWith(SharedPostgresExtension.class)
class PoolerCheckIT {
    private static final String CONFIGURATION = """
            [databases]
            * = host=%s port=%d user=%s password=%s
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            pool_mode = %s
            ignore_startup_parameters = %s
            """;

    @ParameterizedTest
    @CsvSource({
        "session, false, unsupported startup parameter",
        "transaction, false, unsupported startup parameter",
        "session, true, different process ids",
        "transaction, true, different process ids"
    })
    void refusesPgBouncer(String mode, boolean ignoreAll, String evidence, TestDatabase database, @TempDir Path home)
            throws IOException {
        PostgresAccess server = database.server().superuserAccess();
        int port = freePort();
        String ignored = ignoreAll
                ? "extra_float_digits," + String.join(",", PostgresConnections.SESSION_SETTINGS.keySet())
                : "";
        Process pooler = start(Files.writeString(
                home.resolve("pgbouncer.ini"),
                CONFIGURATION.formatted(
                        server.host(), server.port(), server.user(), server.password(), port, mode, ignored)));
        try {
            StoreException refusal = awaitRefusal(database, database.options().setPort(port));
            assertEquals(StoreException.Kind.UNSUPPORTED, refusal.kind(), refusal.getMessage());
            assertTrue(refusal.getMessage().matches(".*PgBouncer.*" + evidence + ".*"), refusal.getMessage());
            assertEquals(
                    0,
                    database.sql("select from pg_tables where schemaname = 'public'")
                            .size());
        } finally {
            pooler.destroyForcibly().onExit().join();
        }
    }

    private static StoreException awaitRefusal(TestDatabase database, PgConnectOptions options) {
        AtomicReference<StoreException> failure = new AtomicReference<>();
        Waits.awaitThat(() -> {
            failure.set(StoreTestLoop.failure(database.starting(() -> options, StoreSettings.DEFAULT)));
            return !failure.get().getMessage().contains("Connection refused");
        });
        return failure.get();
    }

    private static Process start(Path configuration) throws IOException {
        Optional<Path> program = Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
                .map(directory -> Path.of(directory, "pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(program.isPresent(), "needs pgbouncer on the PATH");
        ProcessBuilder command = new ProcessBuilder(program.get().toString(), "--quiet", configuration.toString());
        if (System.getProperty("user.name").equals("root")) {
            // PgBouncer refuses to run as root.
            command.command().add(1, "--user=nobody");
        }
        return command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
