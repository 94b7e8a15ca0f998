package io.trivet.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class BatchDeadlineTest {
    private long now;
    private final BatchDeadline deadline = new BatchDeadline(5_000, () -> now);

    @Test
    void slowsDownAndStopsEarlierOnASlowCluster() {
        now = 3_900;
        deadline.record(10);
        assertFalse(deadline.isNear());
        deadline.record(300);
        assertTrue(deadline.isNear());
        assertFalse(deadline.isTooLate());
        deadline.record(600);
        assertTrue(deadline.isTooLate());
    }
}
