package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    private final ManualScheduler timing = new ManualScheduler();
    private final List<Integer> rounds = new ArrayList<>();
    private double ledShare;
    private long roundMillis = 100;
    private final WarmUp warmUp = new WarmUp(timing, () -> true, () -> ledShare, (partitions, timeout) -> {
        rounds.add(partitions);
        return timing.delay(Math.min(timeout, roundMillis));
    });

    @Test
    void waitsForLeadersAndThenForFastReads() {
        warmUp.start();
        timing.advance(2_000);
        assertTrue(warmUp.notReadyReason().isPresent() && rounds.isEmpty());
        ledShare = 1;
        timing.advance(1_000);
        assertEquals(List.of(8, 16, 32, 64, 128), rounds);
        assertTrue(warmUp.notReadyReason().isEmpty());
    }

    @Test
    void aClusterThatStaysSlowIsReadyAfterTheTimeLimit() {
        warmUp.start();
        ledShare = 1;
        roundMillis = 500;
        timing.advance(7_000);
        assertTrue(warmUp.notReadyReason().isPresent());
        timing.advance(1_000);
        assertTrue(warmUp.notReadyReason().isEmpty());
    }

    @Test
    void aNodeThatJoinsARunningClusterIsReadyAtOnce() {
        ledShare = 0.75;
        warmUp.start();
        assertTrue(warmUp.notReadyReason().isEmpty());
    }
}
