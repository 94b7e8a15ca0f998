package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadinessWarmUpTest {
    private final ManualScheduler scheduler = new ManualScheduler();
    private final List<Integer> rounds = new ArrayList<>();
    private double fractionWithLeader;
    private long roundMillis = 100;
    private final ReadinessWarmUp warmUp =
            new ReadinessWarmUp(scheduler, () -> true, () -> fractionWithLeader, partitions -> {
                rounds.add(partitions);
                return scheduler.delay(roundMillis);
            });

    @Test
    void waitsForLeadersAndThenForFastReads() {
        warmUp.start();
        scheduler.advance(2_000);
        assertTrue(warmUp.notReadyReason().isPresent() && rounds.isEmpty());
        fractionWithLeader = 1;
        scheduler.advance(1_000);
        assertEquals(List.of(8, 16, 32, 64, 128), rounds);
        assertTrue(warmUp.notReadyReason().isEmpty());
    }

    @Test
    void aClusterThatStaysSlowIsReadyAfterTheTimeLimit() {
        warmUp.start();
        fractionWithLeader = 1;
        roundMillis = 500;
        scheduler.advance(7_000);
        assertTrue(warmUp.notReadyReason().isPresent());
        scheduler.advance(1_000);
        assertTrue(warmUp.notReadyReason().isEmpty());
    }

    @Test
    void aNodeThatJoinsARunningClusterReadsFirst() {
        fractionWithLeader = 1;
        warmUp.start();
        assertTrue(warmUp.notReadyReason().isPresent());
        scheduler.advance(1_000);
        assertEquals(List.of(8, 16, 32, 64, 128), rounds);
        assertTrue(warmUp.notReadyReason().isEmpty());
    }

    @Test
    void partitionsWithoutALeaderDelayAJoiningNodeOnlyBriefly() {
        fractionWithLeader = 0.75;
        warmUp.start();
        scheduler.advance(3_100);
        assertTrue(warmUp.notReadyReason().isEmpty());
    }
}
