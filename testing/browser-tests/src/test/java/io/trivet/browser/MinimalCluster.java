package io.trivet.browser;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.SingleWorkerCluster;
import io.trivet.postgres.FileTrees;
import io.trivet.postgres.PostgresServer;
import io.vertx.core.json.JsonObject;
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

/** One controller and one worker, started with {@code vertx run} and without a fault server. */
final class MinimalCluster implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final PostgresServer postgres = PostgresServer.temporary();
    private final List<Process> processes = new ArrayList<>();
    private final SingleWorkerCluster cluster = SingleWorkerCluster.onFreePorts();
    private final Path directory;

    /**
     * @param settings additional settings for both nodes
     */
    MinimalCluster(JsonObject settings) throws IOException {
        directory = Files.createTempDirectory("trivet-smallest");
        run(cluster.controller().put("CONSOLE_COMMAND", "docker compose").mergeIn(settings), "controller");
        run(cluster.worker(postgres.access()).mergeIn(settings), "worker");
    }

    /** Starts one node with both roles and three event loops, and without the settings of a demonstration. */
    MinimalCluster() throws IOException {
        directory = Files.createTempDirectory("trivet-smallest");
        run(
                cluster.worker(postgres.access())
                        .mergeIn(cluster.controller())
                        .put("NAME", "w1")
                        .put("STORAGE_THREADS", 2)
                        .put("POSTGRES_DISK", directory.toString()),
                "--event-loops=4");
    }

    String url() {
        return "http://127.0.0.1:" + cluster.httpPort(0);
    }

    String controllerLog() throws IOException {
        return Files.readString(directory.resolve("c1.log"));
    }

    String workerUrl() {
        return "http://127.0.0.1:" + cluster.httpPort(1);
    }

    private void run(JsonObject settings, String... arguments) throws IOException {
        Path file = Files.writeString(directory.resolve(settings.getString("NAME") + ".json"), settings.encode());
        ProcessBuilder builder = new ProcessBuilder(
                        TestRun.INSTALLATION.resolve("bin/trivet").toString(), "server", "--config=" + file)
                .redirectErrorStream(true)
                .redirectOutput(
                        file.resolveSibling(settings.getString("NAME") + ".log").toFile());
        builder.command().addAll(2, List.of(arguments));
        builder.environment().put("JAVA_OPTS", "-Xmx192m");
        builder.environment().keySet().removeIf(name -> name.startsWith("TRIVET_"));
        processes.add(builder.start());
    }

    /** Waits until the controller serves HTTP. */
    void awaitHttp() {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url() + "/health/live")).build();
        HttpClient client = HttpClient.newHttpClient();
        Waits.within(LIMIT)
                .alias("the controller answers")
                .pollInterval(Duration.ofMillis(100))
                .failFast("the controller has exited", () -> !processes.get(0).isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> client.send(request, BodyHandlers.discarding()).statusCode() == 200);
    }

    @Override
    public void close() throws IOException {
        processes.forEach(Process::destroyForcibly);
        postgres.close();
        FileTrees.delete(directory);
    }
}
