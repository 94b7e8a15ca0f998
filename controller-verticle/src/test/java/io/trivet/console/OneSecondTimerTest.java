package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class OneSecondTimerTest {
    private final ManualScheduler scheduler = new ManualScheduler();
    private final List<String> calls = new ArrayList<>();
    private final OneSecondTimer ticker = new OneSecondTimer(
            scheduler,
            seconds -> calls.add(seconds + " missed"),
            uninterrupted -> calls.add(uninterrupted ? "whole" : "not whole"));

    @BeforeEach
    void start() {
        ticker.start();
    }

    @Test
    void callsAtTheEndOfEachSecond() {
        scheduler.advance(999);
        assertEquals(List.of(), calls);
        scheduler.advance(2_001);
        assertEquals(List.of("whole", "whole", "whole"), calls);
    }

    @Test
    void reportsASecondWithAStall() {
        scheduler.advance(300);
        scheduler.stall(500);
        scheduler.advance(1_200);
        assertEquals(List.of("not whole", "whole"), calls);
    }

    @Test
    void resumesOnceAfterAStop() {
        ticker.stop();
        scheduler.advance(3_500);
        assertEquals(List.of(), calls);
        ticker.start();
        ticker.start();
        scheduler.advance(500);
        assertEquals(List.of("2 missed", "not whole", "whole"), calls);
    }

    @Test
    void ignoresASmallDelay() {
        scheduler.advance(300);
        scheduler.stall(200);
        scheduler.advance(500);
        assertEquals(List.of("whole"), calls);
    }

    @Test
    void countsMissedSecondsWithoutDrifting() {
        scheduler.advance(300);
        scheduler.stall(3_200);
        scheduler.advance(499);
        assertEquals(List.of("2 missed", "not whole"), calls);
        scheduler.advance(1);
        assertEquals(List.of("2 missed", "not whole", "whole"), calls);
    }
}
