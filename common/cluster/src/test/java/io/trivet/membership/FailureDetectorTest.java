package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.NodeHealth;
import org.junit.jupiter.api.Test;

final class FailureDetectorTest {
    private static final long START = 50_000;

    private final FailureDetector detector = new FailureDetector(2_000, 6_000, START);

    private NodeHealth state(long silence, long afterStart) {
        return detector.health(silence, START + afterStart);
    }

    private void tickUntil(long afterStart) {
        for (long at = 0; at <= afterStart; at += 500) {
            detector.tick(START + at);
        }
    }

    @Test
    void aSilentNodeBecomesSuspectAndThenDown() {
        tickUntil(10_000);
        assertEquals(NodeHealth.UP, state(1_999, 10_000));
        assertEquals(NodeHealth.SUSPECT, state(2_000, 10_000));
        assertEquals(NodeHealth.SUSPECT, state(5_999, 10_000));
        assertEquals(NodeHealth.DOWN, state(6_000, 10_000));
    }

    @Test
    void aNodeWithoutAnyHeartbeatGetsAFullTimeout() {
        assertEquals(NodeHealth.UP, state(FailureDetector.NEVER_HEARD, 0));
        tickUntil(2_000);
        assertEquals(NodeHealth.SUSPECT, state(FailureDetector.NEVER_HEARD, 2_000));
        tickUntil(6_000);
        assertEquals(NodeHealth.DOWN, state(FailureDetector.NEVER_HEARD, 6_000));
    }

    @Test
    void timeoutsRestartAfterALocalFreeze() {
        tickUntil(10_000);
        detector.tick(START + 40_000);
        assertEquals(NodeHealth.UP, state(30_000, 40_000));
        detector.tick(START + 41_000);
        assertEquals(NodeHealth.UP, state(31_000, 41_500));
        detector.tick(START + 42_000);
        assertEquals(NodeHealth.SUSPECT, state(32_000, 42_000));
    }

    @Test
    void detectsALocalFreezeBeforeTheNextTick() {
        tickUntil(10_000);
        assertEquals(NodeHealth.UP, state(30_000, 40_000));
    }
}
