package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.limit.LimitName;
import io.trivet.http.backend.HttpApiSettings;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests clients that request large responses and do not read them. */
class SlowReaderIT {
    private static final int MIB = 1 << 20;

    /** Takes 6 MiB as JSON, which exceeds the socket buffers. */
    private static final String VALUE = "\1".repeat(MIB);

    HttpTestServer start(HttpApiSettings settings) {
        return new HttpTestServer(settings);
    }

    private static RawHttpClient askWithoutReading(HttpTestServer server) {
        return server.connect().send(HttpTestServer.request("GET", "/kv/large", new byte[0]));
    }

    @Test
    void largeAnswersAreRefusedAboveTheBudgetWhileSmallOnesAreServed() {
        try (HttpTestServer server = start(TestSettings.API)) {
            server.put("/v1/kv/large", VALUE).is(201);
            List<RawHttpClient> slow = IntStream.range(0, 12)
                    .mapToObj(i -> askWithoutReading(server))
                    .toList();
            awaitThat(() -> server.refusals(LimitName.HTTP_LARGE_BODIES) > 0);
            assertTrue(server.memory.used() <= 24 * MIB);
            server.put("/v1/kv/small", "1").is(201);
            slow.forEach(RawHttpClient::close);
            awaitThat(() -> server.memory.used() == 0);
        }
    }

    @Test
    void aClientThatDoesNotReadLosesItsAnswerAfterTheContentTimeout() {
        try (HttpTestServer server =
                start(TestSettings.with(new HttpApiSettings.Timeouts(5_000, 2_000, 200, 60_000)))) {
            server.put("/v1/kv/large", VALUE).is(201);
            try (RawHttpClient slow = askWithoutReading(server)) {
                awaitThat(() -> server.used(LimitName.HTTP_CONNECTION_MEMORY) > 5 * MIB);
                awaitThat(() -> server.memory.used() == 0);
                assertThrows(Throwable.class, () -> slow.read().json());
            }
        }
    }

    @Test
    void aBatchGivesWayToSingleValues() {
        try (HttpTestServer server = start(TestSettings.API);
                RawHttpClient batch = server.connect()) {
            server.memory.reserve(20 * MIB);
            batch.send("POST /v1/batch HTTP/1.1\r\nHost: localhost\r\nContent-Length: 8000000\r\n\r\n")
                    .read()
                    .problem(503, "overloaded");
            server.put("/v1/kv/large", VALUE).is(201);
        }
    }
}
