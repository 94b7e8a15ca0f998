package io.trivet.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trivet.api.NotDoneException;
import io.trivet.blocking.Trivet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Needs the finished jar of the blocking client, so it runs after the packaging. */
class StarterIT {
    @Test
    void aDisabledStarterNeedsNoClusterAndCreatesNoClient() {
        try (ConfigurableApplicationContext context = SpringApplication.run(
                TrivetAutoConfiguration.class,
                "--spring.main.web-application-type=none",
                "--trivet.enabled=false",
                "--trivet.url=http://127.0.0.1:1",
                "--spring.config.import=trivet:config/shop/")) {
            assertEquals(Map.of(), context.getBeansOfType(Trivet.class));
        }
    }

    @Test
    void aWrongSettingEndsTheStartWithAdvice() {
        assertAdvises("trivet.token", "--trivet.token=file:no-such-file");
        assertAdvises("trivet:config/shop/", "--spring.config.import=trivet:config");
        assertAdvises("trivet.url", "--trivet.url=localhost:8000");
        assertAdvises("trivet.url", "--trivet.url=localhost:8000", "--spring.config.import=trivet:config/");
    }

    @Test
    void aFailedImportSaysHowToStartWithoutIt() {
        assertAdvises(
                "optional:trivet:config/",
                "--trivet.url=http://127.0.0.1:1",
                "--trivet.timeout=200ms",
                "--spring.config.import=trivet:config/");
    }

    @Test
    void aMalformedDocumentSaysHowToStartWithoutIt() throws IOException {
        String page = "{'keys': [{'key': 'config/shop.yaml', 'etag': 'e', 'version': 1, 'value': {'text': 'a: ['}}]}";
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/v1/kv", exchange -> respond(exchange, 200, page));
        node.start();
        try {
            assertAdvises(
                    "To start without it",
                    "--trivet.url=http://127.0.0.1:" + node.getAddress().getPort(),
                    "--trivet.timeout=30s",
                    "--spring.config.import=trivet:config/");
        } finally {
            node.stop(0);
        }
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        String type = status == 200 ? "application/json" : "application/problem+json";
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, json.length());
        exchange.getResponseBody().write(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    private static void assertAdvises(String text, String... arguments) {
        SpringApplication application = new SpringApplication(TrivetAutoConfiguration.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        Throwable failure = assertThrows(RuntimeException.class, () -> application.run(arguments));
        // Some of Spring's own analyzers cannot be created without an application.
        List<FailureAnalyzer> analyzers = SpringFactoriesLoader.forDefaultResourceLocation()
                .load(FailureAnalyzer.class, (type, name, cause) -> {});
        String advice = analyzers.stream()
                .filter(StartFailure.Analyzer.class::isInstance)
                .findFirst()
                .orElseThrow()
                .analyze(failure)
                .getAction();
        assertTrue(advice.contains(text), advice);
    }

    @Test
    void importsAPlainListIfTheClusterRefusesASnapshot() throws IOException {
        assertImportsAPlainListAfter(413, "content-too-large", "30s");
    }

    @Test
    void importsAPlainListIfTheKeysAreTooBusy() throws IOException {
        // The client retries a 503 until its timeout.
        assertImportsAPlainListAfter(503, "unavailable", "3s");
    }

    private static void assertImportsAPlainListAfter(int status, String type, String timeout) throws IOException {
        List<Boolean> askedForSnapshot = new CopyOnWriteArrayList<>();
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/v1/kv", exchange -> {
            boolean snapshot = exchange.getRequestURI().getQuery().contains("consistency=snapshot");
            askedForSnapshot.add(snapshot);
            String body = snapshot
                    ? "{'type': 'urn:trivet:problem:" + type + "', 'status': " + status + ", 'detail': 'Refused.'}"
                    : "{'keys': [{'key': 'config/colour', 'etag': 'e', 'version': 1, 'value': {'text': 'red'}}]}";
            respond(exchange, snapshot ? status : 200, body);
        });
        node.start();

        try (ConfigurableApplicationContext context = SpringApplication.run(
                Object.class,
                "--spring.main.web-application-type=none",
                "--trivet.url=http://127.0.0.1:" + node.getAddress().getPort(),
                "--trivet.timeout=" + timeout,
                "--spring.config.import=trivet:config/")) {
            assertEquals("red", context.getEnvironment().getProperty("colour"));
            assertEquals(
                    List.of(true, false), askedForSnapshot.stream().distinct().toList());
        } finally {
            node.stop(0);
        }
    }

    @Test
    @Timeout(60)
    void theTokenFollowsItsFile(@TempDir Path directory) throws IOException {
        List<String> sent = new CopyOnWriteArrayList<>();
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/v1/kv/", exchange -> {
            sent.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        });
        node.start();
        Path file = directory.resolve("token");
        List<String> url = List.of("http://127.0.0.1:" + node.getAddress().getPort());
        TrivetProperties properties =
                new TrivetProperties(url, "file:" + file, Duration.ofSeconds(30), false, null, null, null, "");
        try {
            Files.writeString(file, "old\n");
            try (Trivet trivet = properties.toBuilder().build()) {
                assertThrows(NotDoneException.class, () -> trivet.get("a"));
                Files.writeString(file, "new\n");
                while (!sent.contains("Bearer new")) {
                    assertThrows(NotDoneException.class, () -> trivet.get("a"));
                }
            }
        } finally {
            node.stop(0);
        }
        assertEquals(
                List.of("Bearer old", "Bearer new"), sent.stream().distinct().toList());
    }
}
