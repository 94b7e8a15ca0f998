package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ReplicaLatencyTest {
    private final ReplicaLatency latency = new ReplicaLatency();

    @Test
    void patienceGrowsWithSlowAnswersAndEndsSoonAfterThem() {
        latency.answered(0, 100);
        latency.answered(0, 300);
        assertEquals(1_000, latency.patience(1_500));
        assertEquals(0, latency.patience(2_500));
    }

    @Test
    void ignoresTheAnswersOfAReplicaThatWasFrozen() {
        latency.answered(0, 10_000);
        latency.answered(9_998, 10_000);
        assertEquals(10, latency.patience(10_000));
    }
}
