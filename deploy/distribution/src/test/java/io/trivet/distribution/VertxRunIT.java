package io.trivet.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.ReferencePage;
import io.trivet.fixture.Waits;
import io.trivet.local.SingleWorkerCluster;
import io.trivet.postgres.PostgresServer;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a worker and a controller with {@code vertx run VERTICLE -conf FILE}. */
class VertxRunIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int LANES = 2;

    @TempDir
    Path directory;

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Process> processes = new ArrayList<>();
    private final SingleWorkerCluster cluster = SingleWorkerCluster.onFreePorts();
    private PostgresServer postgres;

    @BeforeEach
    void prepare() {
        postgres = PostgresServer.temporary();
    }

    @AfterEach
    void end() {
        processes.forEach(Process::destroyForcibly);
        postgres.close();
    }

    @Test
    void servesKeysAndTheDocumentedMetrics() throws Exception {
        startBoth();
        awaitReady(0);
        awaitReady(1);

        HttpRequest.Builder put = key(1).PUT(HttpRequest.BodyPublishers.ofString("ripe"));
        assertEquals(201, client.send(put.build(), BodyHandlers.ofString()).statusCode());
        assertEquals(
                "ripe", client.send(key(0).build(), BodyHandlers.ofString()).body());
        ReferencePage.assertUpToDate("metrics.md", MetricsTable.markdown(metrics(0), metrics(1)));
        awaitWorkerMetric("trivet_store_up{node=\"w1\"} 1.0");
        postgres.stopImmediately();
        awaitWorkerMetric("trivet_store_up{node=\"w1\"} 0.0");

        for (Process process : processes) {
            process.destroy();
            assertTrue(process.waitFor(30, TimeUnit.SECONDS), "exits on SIGTERM");
        }
        assertTrue(log("w1").matches("(?s).*\"key\":\"plum\",\"status\":201.*\"audit\":\"stop\".*"), this::logs);
    }

    @Test
    void severalStorageThreadsShareTheConnectionsAndTheLimits() throws Exception {
        run("io.trivet.controller.ControllerVerticle", cluster.controller().put("MAP_VOTERS", "w1"));
        run(
                "io.trivet.worker.WorkerVerticle",
                cluster.worker(postgres.access()).put("STORAGE_THREADS", LANES).put("MAX_WATCHERS", 2));
        awaitReady(1);

        // Each new client has a new connection, and the event loops take connections in turn.
        List<Integer> watches = new ArrayList<>();
        for (int i = 1; i <= 2 * (1 + LANES); i++) {
            HttpClient own = HttpClient.newHttpClient();
            HttpRequest increment = toWorker("/v1/kv/plum/increment")
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build();
            assertEquals(
                    i + "", own.send(increment, BodyHandlers.ofString()).body().strip());
            watches.add(own.send(toWorker("/v1/watch").build(), BodyHandlers.ofInputStream())
                    .statusCode());
        }

        assertEquals(List.of(200, 200, 503, 503, 503, 503), watches);
        String metrics = metrics(1);
        for (int lane = 0; lane < LANES; lane++) {
            String sent = "(?sm).*^trivet_rpc_requests_started_total\\{endpoint=\"gateway" + lane + "\"[^}]*} [1-9].*";
            assertTrue(metrics.matches(sent), metrics);
        }
        processes.get(1).destroy();
        assertTrue(processes.get(1).waitFor(30, TimeUnit.SECONDS), "exits on SIGTERM");
        assertFalse(log("w1").contains("ERROR"), this::logs);
    }

    private HttpRequest.Builder toWorker(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.httpPort(1) + path));
    }

    /** After a pause, a node could not rejoin a cluster that the launcher has created. */
    @Test
    void rejectsTheClusterOption() throws Exception {
        startBoth("-cluster", "-cluster-host", "127.0.0.1");
        for (Process process : processes) {
            assertTrue(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), "exits instead of running");
            assertEquals(15, process.exitValue(), "a supervisor must see the failure");
        }
        assertTrue(log("c1").contains("leave -cluster out"), log("c1"));
        assertTrue(log("w1").contains("leave -cluster out"), log("w1"));
    }

    @Test
    void aWorkerWithTheDatabaseOfADevelopmentBuildExitsAndSaysWhatToDo() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            PgConnection.connect(vertx, postgres.access().url())
                    .compose(connection -> connection
                            .query("create table node as select 5 as schema_version")
                            .execute())
                    .await(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            vertx.close();
        }

        run("io.trivet.worker.WorkerVerticle", cluster.worker(postgres.access()));

        assertTrue(processes.get(0).waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), "exits instead of retrying");
        assertEquals(3, processes.get(0).exitValue(), log("w1"));
        assertTrue(log("w1").contains("Nothing was changed. Create a new cluster"), log("w1"));
    }

    private void startBoth(String... options) throws IOException {
        // A list with one element may be written without brackets.
        run("io.trivet.controller.ControllerVerticle", cluster.controller().put("MAP_VOTERS", "w1"), options);
        run("io.trivet.worker.WorkerVerticle", cluster.worker(postgres.access()).put("AUDIT_FILE", "stdout"), options);
    }

    private void run(String verticle, JsonObject settings, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve(settings.getString("NAME") + ".json"), settings.encode());
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of("-XX:+UseSerialGC", "-Xmx192m", "-Dvertx.hazelcast.config=classpath:alone.xml"));
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.trivet.distribution.VertxCli"));
        words.addAll(List.of("run", verticle, "-conf", file.toString()));
        words.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.redirectOutput(
                directory.resolve(settings.getString("NAME") + ".log").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("TRIVET_"));
        processes.add(builder.start());
    }

    private HttpRequest.Builder key(int node) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.httpPort(node) + "/v1/kv/plum"));
    }

    private String metrics(int node) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + cluster.httpPort(node) + "/metrics");
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    private ConditionFactory polling() {
        return Waits.within(LIMIT).pollInterval(Duration.ofMillis(100)).timeoutMessage(this::logs);
    }

    private void awaitWorkerMetric(String line) {
        polling().alias(line).until(() -> metrics(1).contains(line));
    }

    private void awaitReady(int node) {
        URI ready = URI.create("http://127.0.0.1:" + cluster.httpPort(node) + "/health/ready");
        HttpRequest request = HttpRequest.newBuilder(ready).build();
        polling()
                .failFastWithReason(this::logs, () -> !processes.stream().allMatch(Process::isAlive))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> client.send(request, BodyHandlers.discarding()).statusCode() == 200);
    }

    private String logs() {
        return log("c1") + log("w1");
    }

    private String log(String name) {
        try {
            return Files.readString(directory.resolve(name + ".log"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
