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
    private static final ClusterTimeouts TIMEOUTS = ClusterTimeouts.forEviction(Duration.ofSeconds(5));

    private final SessionHealth health = new SessionHealth(TIMEOUTS, 0);

    @Test
    void reportsLongSilence() {
        health.onMessage("other", 4_000);
        assertEquals(Optional.empty(), health.findProblem(29_000));
        assertTrue(health.findProblem(30_000).orElseThrow().startsWith("no message"));
    }

    /** Until it is evicted, a frozen node is a Hazelcast member that sends nothing. */
    @Test
    void toleratesSilenceUntilAFrozenNodeIsEvicted() {
        SessionHealth slowEviction = new SessionHealth(ClusterTimeouts.forEviction(Duration.ofSeconds(60)), 0);
        assertEquals(Optional.empty(), slowEviction.findMissingSession(Set.of("a-1"), 0));
        assertEquals(Optional.empty(), slowEviction.findMissingSession(Set.of("a-1"), 70_000));
        assertEquals(Optional.empty(), slowEviction.findProblem(70_000));
        assertTrue(slowEviction.findProblem(70_001).orElseThrow().startsWith("no message"));
    }

    @Test
    void aNewSessionHasAGracePeriod() {
        assertEquals(Optional.empty(), health.findProblem(29_999));
    }

    @Test
    void reportsUnansweredPings() {
        for (long now = 0; now <= 60_000; now += 1_000) {
            health.onMessage("other", now);
            health.nextPingTarget(now);
        }
        assertTrue(health.findProblem(60_000).orElseThrow().startsWith("no answer"));
        health.onPingAnswered();
        assertEquals(Optional.empty(), health.findProblem(60_000));
    }

    @Test
    void reportsAMissingSessionRepeatedly() {
        Set<String> members = Set.of("a-1", "b-1");
        List<Long> missed = new ArrayList<>();
        for (long now = 0; now <= 40_000; now += 1_000) {
            health.onMessage("trivet.n.a-1.link", now);
            long at = now;
            health.findMissingSession(members, now).ifPresent(session -> {
                assertEquals("b-1", session);
                missed.add(at);
            });
        }
        assertEquals(List.of(16_000L, 32_000L), missed);
    }

    @Test
    void aSessionThatLeftIsNotMissing() {
        health.findMissingSession(Set.of("b-1"), 0);
        assertEquals(Optional.empty(), health.findMissingSession(Set.of(), 16_000));
        assertEquals(Optional.empty(), health.findMissingSession(Set.of("b-1"), 17_000));
    }

    @Test
    void pingsOnlyNodesWithRecentMessages() {
        health.onMessage("frozen", 1_000);
        health.onMessage("healthy", 4_000);
        assertEquals(Optional.of("healthy"), health.nextPingTarget(5_000));
        assertEquals(Optional.empty(), health.nextPingTarget(6_000), "not yet time");
        assertEquals(Optional.empty(), health.nextPingTarget(10_000), "no node has sent a recent message");
        health.onMessage(34_000);
        assertEquals(Optional.empty(), health.findProblem(35_000), "only one ping is unanswered");
    }
}
