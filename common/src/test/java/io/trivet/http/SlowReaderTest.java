package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.http.backend.HttpApiSettings;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Clients that ask for large answers and do not read them. */
class SlowReaderTest {
    private static final int MIB = 1 << 20;

    /** As JSON it has 6 MiB, which is more than the buffers of a connection take. */
    private static final String VALUE = "\1".repeat(MIB);

    private static RawHttpClient askWithoutReading(HttpTestServer stage) {
        return stage.connect().send(HttpTestServer.request("GET", "/kv/large", new byte[0]));
    }

    @Test
    void largeAnswersAreRefusedAboveTheBudgetWhileSmallOnesAreServed() {
        try (HttpTestServer stage = new HttpTestServer()) {
            stage.put("/v1/kv/large", VALUE).is(201);
            List<RawHttpClient> slow = IntStream.range(0, 12)
                    .mapToObj(i -> askWithoutReading(stage))
                    .toList();
            HttpTestServer.awaitThat(() -> stage.api().admission().refused() > 0);
            assertTrue(stage.memory.used() <= 37 * MIB);
            stage.put("/v1/kv/small", "1").is(201);
            slow.forEach(RawHttpClient::close);
            HttpTestServer.awaitThat(() -> stage.memory.used() == 0);
        }
    }

    @Test
    void aClientThatDoesNotReadLosesItsAnswerAfterTheContentTimeout() {
        try (HttpTestServer stage = new HttpTestServer(
                HttpApiSettings.DEFAULTS.with(new HttpApiSettings.Timeouts(5_000, 2_000, 200, 60_000)))) {
            stage.put("/v1/kv/large", VALUE).is(201);
            try (RawHttpClient slow = askWithoutReading(stage)) {
                HttpTestServer.awaitThat(() -> stage.memory.used() > 5 * MIB);
                HttpTestServer.awaitThat(() -> stage.memory.used() == 0);
                assertThrows(Throwable.class, () -> slow.read().json());
            }
        }
    }

    @Test
    void aBatchGivesWayToSingleValues() {
        try (HttpTestServer stage = new HttpTestServer();
                RawHttpClient batch = stage.connect()) {
            stage.memory.reserve(20 * MIB);
            batch.send("POST /v1/batch HTTP/1.1\r\nHost: localhost\r\nContent-Length: 8000000\r\n\r\n")
                    .read()
                    .problem(503, "overloaded");
            stage.put("/v1/kv/large", VALUE).is(201);
        }
    }
}
