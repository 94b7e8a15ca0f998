package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SecondTickerTest {
    private final ManualScheduler timing = new ManualScheduler();
    private final List<String> told = new ArrayList<>();
    private final SecondTicker hand = new SecondTicker(
            timing, seconds -> told.add(seconds + " missed"), whole -> told.add(whole ? "whole" : "not whole"));

    @BeforeEach
    void start() {
        hand.start();
    }

    @Test
    void callsAtTheEndOfEachSecond() {
        timing.advance(999);
        assertEquals(List.of(), told);
        timing.advance(2_001);
        assertEquals(List.of("whole", "whole", "whole"), told);
    }

    @Test
    void saysOfASecondThatItStoodStillIn() {
        timing.advance(300);
        timing.stall(500);
        timing.advance(1_200);
        assertEquals(List.of("not whole", "whole"), told);
    }

    @Test
    void takesNoOffenceAtASmallDelay() {
        timing.advance(300);
        timing.stall(200);
        timing.advance(500);
        assertEquals(List.of("whole"), told);
    }

    @Test
    void countsTheSecondsThatItMissedAndKeepsInStep() {
        timing.advance(300);
        timing.stall(3_200);
        timing.advance(499);
        assertEquals(List.of("2 missed", "not whole"), told);
        timing.advance(1);
        assertEquals(List.of("2 missed", "not whole", "whole"), told);
    }
}
