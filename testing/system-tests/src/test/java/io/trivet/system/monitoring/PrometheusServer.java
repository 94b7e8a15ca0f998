package io.trivet.system.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.tools.LocalPorts;
import io.trivet.support.LocalHttpClient;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A real Prometheus with Trivet's rules. Their expressions are unchanged, but each alert fires after 2 s. */
final class PrometheusServer implements AutoCloseable {
    static final Path FILES = TestRun.ROOT.resolve("deploy/monitoring");

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String CONFIGURATION = """
            global: {scrape_interval: 1s, evaluation_interval: 1s}
            rule_files: [alerts.yaml]
            scrape_configs:
              - job_name: trivet
                scheme: https
                tls_config: {ca_file: '%s'}
                authorization: {credentials: '%s'}
                static_configs: [{targets: %s}]
            """;

    private final int port;
    private final LocalHttpClient http;
    private final Process process;

    PrometheusServer(Vertx vertx, Path directory, List<NodeUnderTest> nodes, Path authority, String token)
            throws IOException {
        // The cluster keeps the ports of further workers free.
        port = nodes.get(nodes.size() - 1).port() + 1;
        http = new LocalHttpClient(vertx, TIMEOUT, 1);
        String rules = Files.readString(FILES.resolve("alerts.yaml"));
        Files.writeString(directory.resolve("alerts.yaml"), rules.replaceAll("(?m)^( +for:) \\w+$", "$1 2s"));
        JsonArray targets = new JsonArray(
                nodes.stream().map(node -> LocalPorts.HOST + ":" + node.port()).toList());
        Files.writeString(directory.resolve("prometheus.yaml"), CONFIGURATION.formatted(authority, token, targets));
        process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yaml",
                        "--storage.tsdb.path=data",
                        "--log.level=warn",
                        "--web.listen-address=" + LocalPorts.HOST + ":" + port)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    static void assumeInstalled(String program) {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program))),
                "This test needs the program " + program + " on the PATH. It comes with Prometheus.");
    }

    void awaitReady() {
        TimedWait.until(
                "starting Prometheus",
                TIMEOUT,
                () -> Waits.await(http.isOk(port, "/-/ready")) ? Optional.empty() : Optional.of("It is not ready."));
    }

    /** Returns the series of an instant query, each with the fields {@code metric} and {@code value}. */
    List<JsonObject> query(String expression) {
        return objects(get("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8)), "result");
    }

    /** A rule whose evaluation fails would never fire. */
    void assertRulesAreHealthy() {
        for (JsonObject rule : objects(objects(get("rules"), "groups").get(0), "rules")) {
            assertEquals("ok", rule.getString("health"), rule::encode);
        }
    }

    private JsonObject get(String path) {
        LocalHttpClient.Response response = Waits.await(http.get(port, "/api/v1/" + path));
        assertEquals(200, response.status(), () -> path + ": " + response.text());
        return response.json().getJsonObject("data");
    }

    static List<JsonObject> objects(JsonObject parent, String field) {
        JsonArray array = parent.getJsonArray(field);
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
