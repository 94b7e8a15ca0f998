package io.trivet.distribution;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.fixture.Waits;
import io.trivet.local.SingleWorkerCluster;
import io.trivet.local.tools.LocalPorts;
import io.trivet.postgres.DirectoryCache;
import io.trivet.postgres.FileTrees;
import io.trivet.postgres.OwnPostgres;
import io.trivet.postgres.PostgresServer;
import io.trivet.postgres.ProcessControl;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code trivet server --dev}: one node with both roles and its own PostgreSQL. */
class OneProgramIT {
    private final HttpClient client = HttpClient.newHttpClient();
    private final SingleWorkerCluster ports = SingleWorkerCluster.onFreePorts();
    private final List<Process> processes = new ArrayList<>();
    private Path dataDir;

    @TempDir
    private Path logs;

    @BeforeEach
    void createDirectory() throws IOException {
        dataDir = Files.createTempDirectory(Path.of("/tmp"), "trivet");
        DirectoryCache.makeWorldReadable(dataDir);
    }

    @AfterEach
    void cleanUp() throws IOException {
        processes.forEach(Process::destroyForcibly);
        postgres().stopImmediately();
        FileTrees.delete(dataDir);
    }

    @Test
    void theDataSurvivesCrashesAndMistakes() throws Exception {
        Process node = start(0, dataDir.toString());
        await(() -> send("PUT", "/v1/kv/plum", "ripe").statusCode() < 300);

        assertExits(15, "Another process of Trivet uses " + dataDir, start(1, dataDir.toString()));
        readsNeedNoPostgres();
        assertExits(0, "The settings are valid", start(0, dataDir.toString(), "--check"));

        for (int crashes = 1; crashes <= 2; crashes++) {
            postgres().kill();
            String pause = "restarts PostgreSQL after " + crashes + " s";
            await(() -> log(node).contains(pause) && postgres().isRunning());
            awaitValue();
        }
        assertTrue(send("GET", "/metrics", "").body().matches("(?s).*trivet_postgres_recent_crashes\\S+ [2-9].*"));

        aFrozenNodeKeepsItsDatabase(node);

        node.destroyForcibly();
        await(() -> !postgres().isRunning());
        // A server is left running if the node's helper is killed too.
        postgres().start(0);
        Process next = start(0, dataDir.toString());
        awaitValue();
        String cluster = send("GET", "/v1/cluster", "").body();
        next.destroy();
        assertExits(143, "", next);
        assertFalse(postgres().isRunning());
        try (OwnPostgres stopped = OwnPostgres.lock(dataDir)) {
            assertTrue(cluster.contains(stopped.clusterId().orElseThrow()), cluster);
        }
        assertTrue(Files.exists(dataDir.resolve("postgres/cluster-id")));

        Path wal = postgres().home().resolve("data/pg_wal");
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(wal, "0*")) {
            for (Path segment : segments) {
                Files.delete(segment);
            }
        }
        assertExits(3, "run 'trivet refill'", start(0, dataDir.toString()));

        Files.writeString(postgres().home().resolve("data/PG_VERSION"), "13\n");
        assertExits(2, "PostgreSQL 13, which is not installed", start(0, dataDir.toString(), "--check"));
    }

    private void readsNeedNoPostgres() {
        await(() -> {
            awaitValue();
            postgres().pause();
            try {
                return send("GET", "/v1/kv/plum", "").body().equals("ripe");
            } finally {
                postgres().unpause();
            }
        });
    }

    /**
     * The node would confirm reads from memory when it resumes, so no other process may take over
     * (rule check-fence-before-confirming).
     */
    private void aFrozenNodeKeepsItsDatabase(Process node) throws IOException {
        ProcessControl frozen = new ProcessControl(node.pid(), "java");
        Optional<ProcessControl> server = postgres().process();
        frozen.pause();
        try {
            await(frozen::isPaused);
            Files.delete(dataDir.resolve("lock"));
            assertExits(15, "Another process of Trivet uses " + dataDir, start(1, dataDir.toString()));
            assertEquals(server, postgres().process());
        } finally {
            frozen.unpause();
        }
        awaitValue();
    }

    @Test
    void aNodeExitsIfItsFilesVanish() throws Exception {
        Process node = start(0, dataDir.toString());
        await(() -> send("PUT", "/v1/kv/plum", "ripe").statusCode() < 300);
        ProcessControl server = postgres().process().orElseThrow();

        // Unlike a deletion, a move cannot collide with the server's writes.
        Files.move(OwnPostgres.home(dataDir), dataDir.resolve("gone"));

        assertExits(3, "was deleted or replaced", node);
        await(() -> !server.isAlive());
        assertFalse(Files.exists(OwnPostgres.home(dataDir).resolve("data")));
    }

    @Test
    void temporaryDataEndsWithTheNode() throws Exception {
        Process node = start(0, "");
        await(() -> log(node).contains("survives no failure. It has no users"));
        Path temporary = Path.of(
                send("GET", "/v1/report", "").body().replaceFirst("(?s).*(/tmp/trivet-dev-[-0-9a-f]+).*", "$1"));

        assertEquals(201, send("PUT", "/v1/kv/plum", "ripe").statusCode());
        assertEquals(200, send("GET", "/", "").statusCode());
        String metrics = send("GET", "/metrics", "").body();
        assertTrue(metrics.matches("(?s).*_limit_max\\{[^}]*quota-allowance[^}]*} 16384.*"), metrics);
        // A diagnosis leaves out a PostgreSQL that answers slowly.
        await(() -> {
            String body = send("GET", "/v1/diagnosis", "").body();
            return body.contains("fsync is off on dev") && "warning".equals(new JsonObject(body).getValue("status"));
        });
        assertTrue(Files.readString(temporary.resolve("postgres/data/embedded.conf"))
                .contains("shared_buffers = '256MB'"));
        node.destroy();
        assertExits(143, "", node);
        assertFalse(Files.exists(temporary));
    }

    @Test
    void oneOptionOpensTheConsulPort() throws Exception {
        assumeTrue(LocalPorts.isFree(8500));
        Process node = start(0, "", "--consul");
        await(() -> log(node).contains("Consul's key-value API on port 8500"));
        assertEquals(201, send("PUT", "/v1/kv/plum", "ripe").statusCode());
        HttpRequest get = HttpRequest.newBuilder(URI.create("http://127.0.0.1:8500/v1/kv/plum?raw"))
                .build();
        assertEquals(
                "ripe", client.send(get, HttpResponse.BodyHandlers.ofString()).body());
        node.destroy();
        assertExits(143, "", node);
    }

    @Test
    void aNodeWithoutSettingsSuggestsTheDevelopmentMode() throws Exception {
        assertExits(15, "trivet server --dev", startServer(0, "", List.of()));
    }

    private Process start(int port, String directory, String... options) throws IOException {
        return startServer(
                port,
                directory,
                Stream.concat(Stream.of("--dev"), Stream.of(options)).toList());
    }

    private Process startServer(int port, String directory, List<String> options) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                "io.trivet.server.NodeMain"));
        words.addAll(options);
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(logs.resolve(processes.size() + ".log").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("TRIVET_"));
        builder.environment()
                .putAll(Map.of(
                        "TRIVET_HTTP_PORT", Integer.toString(ports.httpPort(port)), "TRIVET_DATA_DIR", directory));
        builder.environment().put("TRIVET_MEMORY", "1GiB");
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    private PostgresServer postgres() {
        return PostgresServer.in(OwnPostgres.home(dataDir));
    }

    private HttpResponse<String> send(String method, String path, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.httpPort(0) + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private void awaitValue() {
        await(() -> send("GET", "/v1/kv/plum", "").body().equals("ripe"));
    }

    private void assertExits(int code, String message, Process process) {
        await(() -> !process.isAlive());
        assertEquals(code, process.exitValue(), log(process));
        assertFalse(log(process).contains("Exception in thread"), log(process));
        assertTrue(log(process).contains(message), log(process));
    }

    private void await(Callable<Boolean> condition) {
        Waits.within(VertxRunFixture.LIMIT)
                .pollInterval(Duration.ofMillis(100))
                .timeoutMessage(() -> processes.stream().map(this::log).collect(Collectors.joining()))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(condition);
    }

    private String log(Process process) {
        return assertDoesNotThrow(() -> Files.readString(logs.resolve(processes.indexOf(process) + ".log")));
    }
}
