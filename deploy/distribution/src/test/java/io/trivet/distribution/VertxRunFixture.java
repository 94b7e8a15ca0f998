package io.trivet.distribution;

import io.trivet.fixture.Waits;
import io.trivet.local.SingleWorkerCluster;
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
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Starts a worker and a controller with {@code vertx run VERTICLE -conf FILE}. */
abstract class VertxRunFixture {
    static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    final HttpClient client = HttpClient.newHttpClient();
    final List<Process> processes = new ArrayList<>();
    final SingleWorkerCluster cluster = SingleWorkerCluster.onFreePorts();
    PostgresServer postgres;

    @BeforeEach
    void prepare() {
        postgres = PostgresServer.temporary();
    }

    @AfterEach
    void end() {
        processes.forEach(Process::destroyForcibly);
        postgres.close();
    }

    void startBoth() throws IOException {
        // A list with one element may be written without brackets.
        run("io.trivet.controller.ControllerVerticle", cluster.controller().put("MAP_VOTERS", "w1"));
        run("io.trivet.worker.WorkerVerticle", cluster.worker(postgres.access()).put("AUDIT_FILE", "stdout"));
    }

    void run(String verticle, JsonObject settings, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve(settings.getString("NAME") + ".json"), settings.encode());
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of("-XX:+UseSerialGC", "-Xmx192m"));
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.trivet.distribution.VertxCli"));
        words.addAll(List.of("run", verticle, "-conf", file.toString()));
        words.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.redirectOutput(
                directory.resolve(settings.getString("NAME") + ".log").toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(TRIVET|OTEL)_.*"));
        builder.environment().putAll(environmentOf(settings.getString("NAME")));
        processes.add(builder.start());
    }

    Map<String, String> environmentOf(String node) {
        return Map.of();
    }

    HttpRequest.Builder key(int node) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.httpPort(node) + "/v1/kv/plum"));
    }

    String metrics(int node) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + cluster.httpPort(node) + "/metrics");
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    ConditionFactory polling() {
        return Waits.within(LIMIT).pollInterval(Duration.ofMillis(100)).timeoutMessage(this::logs);
    }

    void awaitWorkerMetric(String line) {
        polling().alias(line).until(() -> metrics(1).contains(line));
    }

    void awaitReady(int node) {
        URI ready = URI.create("http://127.0.0.1:" + cluster.httpPort(node) + "/health/ready");
        HttpRequest request = HttpRequest.newBuilder(ready).build();
        polling()
                .failFastWithReason(this::logs, () -> !processes.stream().allMatch(Process::isAlive))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> client.send(request, BodyHandlers.discarding()).statusCode() == 200);
    }

    String logs() {
        return log("c1") + log("w1");
    }

    String log(String name) {
        try {
            return Files.readString(directory.resolve(name + ".log"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
