package io.trivet.rest;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.rest.port.RestSettings;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Clients that ask for large answers and do not read them. */
class SlowReaderTest {
    private static final int MIB = 1 << 20;

    /** As JSON it has 6 MiB, which is more than the buffers of a connection take. */
    private static final String VALUE = "\1".repeat(MIB);

    private static RawHttp askWithoutReading(Stage stage) {
        return stage.connect().send(Stage.request("GET", "/kv/large", new byte[0]));
    }

    @Test
    void largeAnswersAreRefusedAboveTheBudgetWhileSmallOnesAreServed() {
        try (Stage stage = new Stage()) {
            stage.put("/v1/kv/large", VALUE).is(201);
            List<RawHttp> slow = IntStream.range(0, 12)
                    .mapToObj(i -> askWithoutReading(stage))
                    .toList();
            Stage.awaitThat(() -> stage.api().admission().refused() > 0);
            assertTrue(stage.memory.used() <= 37 * MIB);
            stage.put("/v1/kv/small", "1").is(201);
            slow.forEach(RawHttp::close);
            Stage.awaitThat(() -> stage.memory.used() == 0);
        }
    }

    @Test
    void aClientThatDoesNotReadLosesItsAnswerAfterTheContentTimeout() {
        try (Stage stage = new Stage(RestSettings.DEFAULTS.with(new RestSettings.Times(5_000, 2_000, 200, 60_000)))) {
            stage.put("/v1/kv/large", VALUE).is(201);
            try (RawHttp slow = askWithoutReading(stage)) {
                Stage.awaitThat(() -> stage.memory.used() > 5 * MIB);
                Stage.awaitThat(() -> stage.memory.used() == 0);
                assertThrows(Throwable.class, () -> slow.read().json());
            }
        }
    }

    @Test
    void aBatchGivesWayToSingleValues() {
        try (Stage stage = new Stage();
                RawHttp batch = stage.connect()) {
            stage.memory.reserve(20 * MIB);
            batch.send("POST /v1/batch HTTP/1.1\r\nHost: localhost\r\nContent-Length: 8000000\r\n\r\n")
                    .read()
                    .problem(503, "overloaded");
            stage.put("/v1/kv/large", VALUE).is(201);
        }
    }
}
