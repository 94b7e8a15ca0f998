package io.trivet.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how a batch adapts to the latency of its operations. */
class BatchPacerTest {
    private long now;
    private final BatchPacer pace = new BatchPacer(5_000, () -> now);

    @Test
    void runsMoreAtOnceWhileOperationsAreFastAndFewerWhileTheyAreSlow() {
        assertEquals(32, pace.parallelism());
        IntStream.range(0, 100).forEach(i -> pace.recordLatency(10));
        assertEquals(64, pace.parallelism());
        IntStream.range(0, 100).forEach(i -> pace.recordLatency(1_500));
        assertEquals(4, pace.parallelism());
    }

    @Test
    void stopsEarlierOnASlowCluster() {
        now = 4_000;
        pace.recordLatency(10);
        assertFalse(pace.isTooLate());
        pace.recordLatency(600);
        assertTrue(pace.isTooLate());
    }
}
