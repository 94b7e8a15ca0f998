package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the memory limits for headers and pipelined requests. */
class ConnectionMemoryTest {
    private static final String HEAD = "GET /health/live HTTP/1.1\r\nHost: localhost\r\n";
    private static final String MANY_FIELDS = "a:b\r\n".repeat(3_000);

    private HttpTestServer server;

    HttpTestServer start() {
        return new HttpTestServer();
    }

    @BeforeEach
    void open() {
        server = start();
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
                "GET /v1/watch HTTP/1.1\r\nHost: localhost\r\n\r\n" + (HEAD + "\r\n").repeat(30),
                "PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n" + MANY_FIELDS);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("unfinishedRequests")
    void countsLongHeadersUntilTheConnectionCloses(String request) {
        try (RawHttpClient client = server.connect()) {
            client.send(request);
            HttpTestServer.awaitThat(() -> server.memory.used() > 10_000);
        }
        HttpTestServer.awaitThat(() -> server.memory.used() == 0);
    }

    @Test
    void closesConnectionsWithLongHeadersWhenTheirMemoryIsUsedUp() {
        List<RawHttpClient> clients = IntStream.range(0, 40)
                .mapToObj(i -> server.connect().send(HEAD + MANY_FIELDS))
                .toList();
        HttpTestServer.awaitThat(() -> server.memory.used() > 8 << 20);
        server.put("/v1/kv/a", "1").is(201);
        assertTrue(server.memory.used() < 10 << 20);
        clients.forEach(RawHttpClient::close);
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
        HttpTestServer.awaitThat(() -> server.memory.used() == 0);
    }
}
