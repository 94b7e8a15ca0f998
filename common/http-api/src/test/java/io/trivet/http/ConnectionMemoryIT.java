package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.http.backend.HttpApiSettings;
import java.io.UncheckedIOException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the memory limits for headers and pipelined requests. */
class ConnectionMemoryIT {
    private static final String HEAD = "GET /health/live HTTP/1.1\r\nHost: localhost\r\n";
    private static final String MANY_FIELDS = ("a: " + "b".repeat(100) + "\r\n").repeat(90);

    private HttpTestServer server;

    HttpTestServer start(HttpApiSettings settings) {
        return new HttpTestServer(settings);
    }

    @BeforeEach
    void open() {
        server = start(TestSettings.with(new HttpApiSettings.Timeouts(5_000, 2_000, 200, 60_000)));
    }

    @AfterEach
    void close() {
        server.close();
    }

    static Stream<String> unfinishedRequests() {
        return Stream.of(
                HEAD + MANY_FIELDS,
                HEAD + "a: " + "b".repeat(15_000),
                HEAD + "a: " + "b".repeat(15_000) + "\r\n",
                HEAD + MANY_FIELDS + "\r\n",
                "PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n" + MANY_FIELDS);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("unfinishedRequests")
    void countsLongHeadersUntilTheConnectionCloses(String request) {
        try (RawHttpClient client = server.connect()) {
            client.send(request);
            awaitThat(() -> server.memory.used() > 4_000);
        }
        awaitThat(() -> server.memory.used() == 0);
    }

    @Test
    void rejectsMoreThanAHundredHeaderLines() {
        try (RawHttpClient client = server.connect()) {
            client.send(HEAD + "a:b\r\n".repeat(99) + "\r\n").read().is(200);
            client.send(HEAD + "a:b\r\n".repeat(100)).read().problem(431, "headers-too-large");
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void answersPipelinedRequests() {
        try (RawHttpClient client = server.connect()) {
            client.send((HEAD + "\r\n").repeat(500));
            IntStream.range(0, 500).forEach(i -> client.read().is(200));
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void closesAConnectionThatKeepsAskingWithoutReading() {
        String requests = "OPTIONS /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(100);
        try (RawHttpClient client = server.connect()) {
            assertThrows(
                    UncheckedIOException.class, () -> IntStream.range(0, 10_000).forEach(i -> client.send(requests)));
        }
        awaitThat(() -> server.memory.used() == 0);
    }
}
