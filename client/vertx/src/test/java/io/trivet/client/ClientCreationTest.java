package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.spi.metrics.ClientMetrics;
import io.vertx.core.spi.metrics.VertxMetrics;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientCreationTest extends ScriptedClientFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        addresses      | []
        addresses      | ["localhost:8000"]
        addresses      | ["http://user:secret@a"]
        addresses      | ["https://a", "http://b"]
        addresses      | 3
        timeout        | 0
        timeOut        | 1000
        token          | "secret\\n"
        tokenFile      | "secret"
        tokenFile      | "pom.xml"
        maxConnections | 0
        caPath         | "missing.crt"
        caPath         | "pom.xml"
        certPath       | "tls.crt"
        """)
    void namesTheWrongOption(String option, String value) {
        JsonObject json = options.addAddress("https://a").toJson().put(option, Json.decodeValue(value));
        String message = assertThrows(
                        IllegalArgumentException.class, () -> TrivetClient.create(vertx, new TrivetClientOptions(json)))
                .getMessage();
        assertTrue(message.contains("'" + option + "'") && !message.contains("secret"), message);
    }

    @ParameterizedTest
    @CsvSource({"keyPath, s3cret", "certPath, -----BEGIN PRIVATE KEY----- s3cret"})
    void neverRepeatsAPrivateKey(String option, String value) {
        options.addAddress("https://a").setCertPath("pom.xml").setKeyPath("pom.xml");
        TrivetClientOptions wrong = new TrivetClientOptions(options.toJson().put(option, value));
        StringWriter trace = new StringWriter();
        assertThrows(IllegalArgumentException.class, () -> TrivetClient.create(vertx, wrong))
                .printStackTrace(new PrintWriter(trace));
        assertTrue(trace.toString().contains(option) && !trace.toString().contains("s3cret"), trace::toString);
    }

    @Test
    void followsItsTokenFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "old\n");
        ScriptedNode node = node(ScriptedNode.sum(1, "w1"));
        options.setTokenFile(file.toString());
        TrivetClient client = clientOf(node);
        client.increment("a", 1).await();
        Files.writeString(file, "new\n");
        awaitThat(() -> client.increment("a", 1).await() == 1
                && node.distinct("Authorization").size() > 1);
        assertEquals(List.of("Bearer old", "Bearer new"), node.distinct("Authorization"));
    }

    @Test
    void aRegistrationFailsAtOnceWithoutItsPermission() {
        Future<?> start =
                clientOf(node(ScriptedNode.problem(403, "key-not-allowed"))).register("a", "", Duration.ofSeconds(15));
        assertEquals(
                "key-not-allowed",
                assertThrows(NotDoneException.class, start::await).type());
    }

    @Test
    void copiesOptions() {
        options.addAddress("https://a")
                .setLoadBalancer(true)
                .setToken("t")
                .setTokenFile("f")
                .setCaPath("a")
                .setCertPath("b")
                .setKeyPath("c")
                .setMaxConnections(1)
                .setMaxPendingCalls(2)
                .setMaxPendingBytes(3)
                .setMaxResponseBytes(4)
                .setMetricsName("m");
        assertEquals(options.toJson(), new TrivetClientOptions(new TrivetClientOptions(options.toJson())).toJson());
    }

    @ParameterizedTest
    @ValueSource(strings = {"EVENT_LOOP", "WORKER"})
    void answersOnTheCallersContextAndClosesWithItsVerticle(ThreadingModel model) {
        ScriptedNode node = node(ScriptedNode.sum(1, "w1"));
        TrivetClient shared = clientOf(node);
        AtomicReference<TrivetClient> own = new AtomicReference<>();
        String id = vertx.deployVerticle(
                        context -> {
                            own.set(clientOf(node));
                            return Future.all(Stream.of(shared, own.get())
                                    .map(client -> client.increment("a", 1)
                                            .expecting(sum -> Vertx.currentContext() == context))
                                    .toList());
                        },
                        new DeploymentOptions().setThreadingModel(model))
                .await();
        vertx.undeploy(id).await();
        assertEquals(
                "closed",
                assertThrows(NotDoneException.class, own.get().get("a")::await).type());
        assertEquals(1, shared.increment("a", 1).await());
    }

    @Test
    void reportsCallsToVertxMetrics() {
        List<String> events = new CopyOnWriteArrayList<>();
        VertxMetrics metrics = new VertxMetrics() {
            @Override
            public ClientMetrics<?, ?, ?> createClientMetrics(SocketAddress address, String type, String name) {
                return new ClientMetrics<>() {
                    @Override
                    public void requestBegin(Object metric, String operation, Object request) {
                        events.add(type + " " + operation);
                    }

                    @Override
                    public void responseEnd(Object metric) {
                        events.add("done");
                    }

                    @Override
                    public void requestReset(Object metric) {
                        events.add("failed");
                    }
                };
            }
        };
        ScriptedNode node = node(ScriptedNode.sum(1, "w1"), ScriptedNode.problem(401, "unauthenticated"));
        Vertx measured = Vertx.builder().withMetrics(ignored -> metrics).build();
        try {
            TrivetClient client = TrivetClient.create(measured, options.addAddress(node.url()));
            client.increment("a", 1).await();
            assertThrows(NotDoneException.class, client.get("a")::await);
            assertEquals(List.of("trivet increment", "done", "trivet get", "failed"), events);
        } finally {
            measured.close().await();
        }
    }
}
