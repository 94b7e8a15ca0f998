package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ReplicaLatencyTest {
    private final ReplicaLatency latency = new ReplicaLatency();

    @Test
    void expectedLatencyFollowsRecentResponses() {
        latency.record(0, 100);
        latency.record(0, 300);
        assertEquals(1_000, latency.expectedMillis(1_500));
        assertEquals(0, latency.expectedMillis(2_500));
    }

    @Test
    void ignoresTheAnswersOfAReplicaThatWasFrozen() {
        latency.record(0, 10_000);
        latency.record(9_998, 10_000);
        assertEquals(10, latency.expectedMillis(10_000));
    }
}
