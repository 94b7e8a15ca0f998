package io.trivet.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ActiveControllerCandidacyTest {
    private final InMemoryNetwork street = new InMemoryNetwork();
    private final List<Boolean> turns = new ArrayList<>();

    /** A controller that looks whose turn it is as often as a keeper does. */
    private final class Runner {
        private final InMemoryNode at;
        private final ActiveControllerCandidacy seat;
        private final WorkerDiscovery heard;
        private boolean active;

        Runner(String name, long clock) {
            at = street.addNode(name, clock);
            seat = new ActiveControllerCandidacy(
                    at.openEndpoint("desk", (from, question) -> Future.failedFuture("asks only")), at.scheduler());
            heard = new WorkerDiscovery(at.nodeList());
            at.startHeartbeats(() -> MembershipSamples.controller(at, name, seat.seniorityMillis()));
            look();
        }

        private void look() {
            boolean now = seat.isActive(heard, at.sessionIfAny());
            if (now != active) {
                turns.add(now);
            }
            active = now;
            at.scheduler().schedule(250, this::look);
        }
    }

    @Test
    void numbersAreThoseOfControllers() {
        Runner one = new Runner("c1", 0);
        assertTrue(WorkerSet.isController(one.seat.proposerNumber()));
        assertTrue(one.seat.proposerNumber() <= 0xffff);
    }

    @Test
    void whoLeavesIsFollowedWithTheNextHeartbeat() {
        Runner first = new Runner("c1", 0);
        street.advance(5_000);
        Runner second = new Runner("c2", 0);
        street.advance(5_000);
        first.seat.withdraw();
        street.advance(1_000);
        assertFalse(first.active);
        assertTrue(second.active);
    }

    /** As when it is not ended after all, and the others are started anew. */
    @Test
    void whoHasLeftIsNeverActiveAgain() {
        Runner left = new Runner("c1", 0);
        left.seat.withdraw();
        street.advance(60_000);
        assertFalse(left.active);
        Runner late = new Runner("c2", 0);
        street.advance(5_000);
        assertFalse(left.active);
        assertTrue(late.active);
    }

    @Test
    void theOneThatHasBeenThereLongestIsActiveWhateverItsClockShows() {
        Runner first = new Runner("c9", 3);
        street.advance(5_000);
        Runner second = new Runner("c1", 9_000_000);
        street.advance(5_000);
        assertTrue(first.active);
        assertFalse(second.active);
    }

    @Test
    void twoThatBeganTogetherDoNotTakeTurns() {
        Runner first = new Runner("c1", 0);
        street.advance(130);
        Runner second = new Runner("c2", 70_000);
        street.advance(5_000);
        assertTrue(first.active ^ second.active);
        turns.clear();
        street.advance(60_000);
        assertEquals(List.of(), turns);
    }

    /** Or two that began a second apart would take turns, since heartbeats tell it no better. */
    @Test
    void onlyTheActiveOneGrowsOlder() {
        Runner first = new Runner("c1", 0);
        street.advance(1_000);
        Runner second = new Runner("c2", 0);
        street.advance(10_000);
        assertTrue(first.active);
        assertFalse(second.active);
        assertTrue(first.seat.seniorityMillis() >= 10_000);
        assertTrue(second.seat.seniorityMillis() <= 250);
    }

    @Test
    void whoIsFrozenGivesWayAndDoesNotComeBackOverTheOther() {
        Runner first = new Runner("c1", 0);
        street.advance(5_000);
        Runner second = new Runner("c2", 0);
        street.advance(5_000);
        first.at.freeze(10_000);
        street.advance(3_000);
        assertTrue(second.active);
        turns.clear();
        street.advance(20_000);
        assertFalse(first.active);
        assertTrue(second.active);
        assertEquals(List.of(false), turns, "the first one, when it wakes");
    }

    /** Its next heartbeat may come before its next look, and others would believe it. */
    @Test
    void whoWakesIsYoungAtOnce() {
        Runner first = new Runner("c1", 0);
        street.advance(5_000);
        first.at.freeze(3_000);
        street.advance(2_900);
        assertEquals(1, first.seat.seniorityMillis());
    }

    @Test
    void withoutASessionItIsNobodysTurn() {
        Runner alone = new Runner("c1", 0);
        street.advance(2_000);
        assertTrue(alone.active);
        assertFalse(alone.seat.isActive(alone.heard, Optional.empty()));
    }
}
