package io.trivet.rest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchPaceTest {
    private long now;
    private final BatchPace pace = new BatchPace(5_000, () -> now);

    @Test
    void runsMoreAtOnceWhileOperationsAreFastAndFewerWhileTheyAreSlow() {
        assertEquals(32, pace.atOnce());
        IntStream.range(0, 100).forEach(i -> pace.finished(10));
        assertEquals(64, pace.atOnce());
        IntStream.range(0, 100).forEach(i -> pace.finished(1_500));
        assertEquals(4, pace.atOnce());
    }

    @Test
    void stopsEarlierOnASlowCluster() {
        now = 4_000;
        pace.finished(10);
        assertFalse(pace.isTooLate());
        pace.finished(600);
        assertTrue(pace.isTooLate());
    }
}
