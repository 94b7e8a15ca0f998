package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SessionHealthTest {
    private static final ClusterTimeouts TIMES = ClusterTimeouts.forEviction(Duration.ofSeconds(5));

    private final SessionHealth hearing = new SessionHealth(TIMES, 0);

    @Test
    void aSessionThatHearsNobodyIsDeafAfterAWhile() {
        hearing.onMessage("peer", 4_000);
        assertEquals(Optional.empty(), hearing.findProblem(29_000));
        assertTrue(hearing.findProblem(30_000).orElseThrow().startsWith("deaf"));
    }

    /** Until the others evict it, one that is frozen counts as a member that says nothing. */
    @Test
    void whoMayStillBeEvictedMakesNobodyDeaf() {
        SessionHealth patient = new SessionHealth(ClusterTimeouts.forEviction(Duration.ofSeconds(60)), 0);
        assertEquals(Optional.empty(), patient.findMissingSession(Set.of("a-1"), 0));
        assertEquals(Optional.empty(), patient.findMissingSession(Set.of("a-1"), 70_000));
        assertEquals(Optional.empty(), patient.findProblem(70_000));
        assertTrue(patient.findProblem(70_001).orElseThrow().startsWith("deaf"));
    }

    @Test
    void aNewSessionIsGivenTime() {
        assertEquals(Optional.empty(), hearing.findProblem(29_999));
    }

    @Test
    void aSessionThatIsAnsweredByNobodyIsMute() {
        for (long now = 0; now <= 60_000; now += 1_000) {
            hearing.onMessage("peer", now);
            hearing.nextPingTarget(now);
        }
        assertTrue(hearing.findProblem(60_000).orElseThrow().startsWith("mute"));
        hearing.onPingAnswered();
        assertEquals(Optional.empty(), hearing.findProblem(60_000));
    }

    @Test
    void oneThatIsThereAndNotHeardIsMissedAgainAndAgain() {
        Set<String> members = Set.of("a-1", "b-1");
        List<Long> missed = new ArrayList<>();
        for (long now = 0; now <= 40_000; now += 1_000) {
            hearing.onMessage("trivet.n.a-1.link", now);
            long at = now;
            hearing.findMissingSession(members, now).ifPresent(session -> {
                assertEquals("b-1", session);
                missed.add(at);
            });
        }
        assertEquals(List.of(16_000L, 32_000L), missed);
    }

    @Test
    void whoHasLeftIsNotMissed() {
        hearing.findMissingSession(Set.of("b-1"), 0);
        assertEquals(Optional.empty(), hearing.findMissingSession(Set.of(), 16_000));
        assertEquals(Optional.empty(), hearing.findMissingSession(Set.of("b-1"), 17_000));
    }

    @Test
    void onlyThoseAreAskedThatWereHeardLately() {
        hearing.onMessage("frozen", 1_000);
        hearing.onMessage("well", 4_000);
        assertEquals(Optional.of("well"), hearing.nextPingTarget(5_000));
        assertEquals(Optional.empty(), hearing.nextPingTarget(6_000), "not yet time");
        assertEquals(Optional.empty(), hearing.nextPingTarget(10_000), "nobody was heard lately");
        hearing.onMessage(34_000);
        assertEquals(Optional.empty(), hearing.findProblem(35_000), "one question stayed open, and no more");
    }
}
