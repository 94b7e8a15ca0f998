package io.trivet.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.RoundTrips;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how a batch adapts to the latency of its operations. */
class BatchPacerTest {
    private long now;
    private final BatchWindow window = new BatchWindow();
    private final BatchPacer pace = new BatchPacer(5_000, () -> now, window, RoundTrips.NONE);

    @Test
    void batchesShareAWideWindowOnlyWhileTheClusterIsFast() {
        IntStream.range(0, 3_000).forEach(i -> pace.record(10, true));
        assertEquals(1_024, new BatchPacer(5_000, () -> now, window, RoundTrips.NONE).parallelism());

        assertEquals(32, new BatchPacer(200, () -> now, window, RoundTrips.NONE).parallelism(), "with a short timeout");

        Promise<Void> running = Promise.promise();
        IntStream.range(0, 4).forEach(i -> window.share(running::future));
        assertEquals(256, pace.parallelism());
        running.fail("ended");
        assertEquals(1_024, pace.parallelism());

        IntStream.range(0, 3_000).forEach(i -> pace.record(i % 2 == 0 ? 150 : 0, i % 2 == 0));
        assertEquals(64, pace.parallelism());
    }

    @Test
    void runsMoreAtOnceWhileOperationsAreFastAndFewerWhileTheyAreSlow() {
        assertEquals(32, pace.parallelism());
        IntStream.range(0, 100).forEach(i -> pace.record(10, true));
        assertEquals(64, pace.parallelism());
        IntStream.range(0, 100).forEach(i -> pace.record(1_500, true));
        assertEquals(4, pace.parallelism());
    }

    @Test
    void stopsEarlierOnASlowCluster() {
        now = 4_000;
        pace.record(10, true);
        assertFalse(pace.isTooLate());
        pace.record(600, true);
        assertTrue(pace.isTooLate());
    }

    @Test
    void distanceDoesNotCloseTheWindow() {
        BatchPacer distant = new BatchPacer(5_000, () -> now, window, new RoundTrips(Map.of(1, 150L)));
        for (int i = 0; i < 1_000; i++) {
            distant.record(310, true);
        }
        assertEquals(500, distant.parallelism());
    }
}
