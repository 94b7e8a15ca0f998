package io.trivet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.register.Fakes.HandTiming;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    private final HandTiming timing = new HandTiming();
    private final List<Integer> rounds = new ArrayList<>();
    private double ledShare;
    private long roundMillis = 100;
    private final WarmUp warmUp = new WarmUp(timing, () -> true, () -> ledShare, (partitions, timeout) -> {
        rounds.add(partitions);
        return timing.rest(Math.min(timeout, roundMillis));
    });

    @Test
    void waitsForLeadersAndThenForFastReads() {
        warmUp.start();
        timing.pass(2_000);
        assertTrue(warmUp.trouble().isPresent() && rounds.isEmpty());
        ledShare = 1;
        timing.pass(1_000);
        assertEquals(List.of(8, 16, 32, 64, 128), rounds);
        assertTrue(warmUp.trouble().isEmpty());
    }

    @Test
    void aClusterThatStaysSlowIsReadyAfterTheTimeLimit() {
        warmUp.start();
        ledShare = 1;
        roundMillis = 500;
        timing.pass(7_000);
        assertTrue(warmUp.trouble().isPresent());
        timing.pass(1_000);
        assertTrue(warmUp.trouble().isEmpty());
    }

    @Test
    void aNodeThatJoinsARunningClusterIsReadyAtOnce() {
        ledShare = 0.75;
        warmUp.start();
        assertTrue(warmUp.trouble().isEmpty());
    }
}
