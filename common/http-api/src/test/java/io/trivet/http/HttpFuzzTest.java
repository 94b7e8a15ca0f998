package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.limit.LimitName;
import io.trivet.http.backend.HttpApiSettings.Timeouts;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that malformed requests neither harm the server nor cause a 5xx response. */
class HttpFuzzTest {
    /** More than the cores, because incomplete requests mostly wait for a timeout. */
    private static final int CLIENTS = 8;

    private static final long SEED = 42_000_000;
    private static final byte[] LAST =
            "\r\n\r\nGET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.ISO_8859_1);

    int requests() {
        return 2_000;
    }

    @Test
    void malformedRequestsDoNoHarm() {
        ConcurrentHashMap<Integer, Integer> statuses = new ConcurrentHashMap<>();
        try (HttpTestServer server = new HttpTestServer(TestSettings.with(new Timeouts(5_000, 60, 60, 60_000)))) {
            ForkJoinPool clients = new ForkJoinPool(CLIENTS);
            try {
                clients.submit(() -> IntStream.range(0, requests())
                                .parallel()
                                .forEach(i -> send(server, SEED + i, statuses)))
                        .join();
            } finally {
                clients.shutdownNow();
            }
            assertTrue(statuses.keySet().stream().allMatch(status -> status < 500), () -> "" + new TreeMap<>(statuses));
            assertTrue(statuses.size() > 11, () -> "too tame: " + new TreeMap<>(statuses));
            awaitThat(() -> server.running() == 0);
            assertEquals(0, server.used(LimitName.HTTP_REQUEST_MEMORY));
            server.put("/v1/kv/after", "all is well").is(201);
            server.get("/v1/kv/after").is(200).hasBody("all is well");
        }
    }

    /** A proxy could take such bytes for part of the previous request (CVE-2026-50020). Empty lines are legal. */
    @Test
    void controlCharactersBeforeTheRequestLineAreRejected() {
        try (HttpTestServer server = new HttpTestServer(TestSettings.API)) {
            IntStream.range(0, 128)
                    .filter(c -> Character.isISOControl(c) && c != '\r' && c != '\n')
                    .forEach(c -> {
                        try (RawHttpClient client = server.connect()) {
                            client.send((char) c + "GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n");
                            assertEquals(400, client.read().status(), "character " + c);
                        }
                    });
        }
    }

    /** The server must eventually close the connection, even if the malformed request swallows the next one. */
    private static void send(HttpTestServer server, long seed, ConcurrentHashMap<Integer, Integer> statuses) {
        byte[] request = MalformedRequests.of(seed);
        try (RawHttpClient client = server.connect()) {
            client.trySend(request).trySend(LAST);
            Optional<Integer> status = client.readStatus();
            while (status.isPresent()) {
                statuses.merge(status.get(), 1, Integer::sum);
                assertTrue(status.get() < 500, () -> "seed " + seed + ": " + text(request));
                status = client.readStatus();
            }
        } catch (RuntimeException failure) {
            throw new AssertionError("seed " + seed + ": " + text(request), failure);
        }
    }

    private static String text(byte[] request) {
        String text = new String(request, StandardCharsets.ISO_8859_1);
        return text.substring(0, Math.min(500, text.length()));
    }
}
