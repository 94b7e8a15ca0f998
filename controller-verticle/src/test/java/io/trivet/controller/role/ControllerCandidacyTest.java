package io.trivet.controller.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ControllerCandidacyTest {
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final List<Boolean> roleChanges = new ArrayList<>();

    /** A controller that checks its candidacy as often as the map manager does. */
    private final class Candidate {
        private final InMemoryNode node;
        private final ControllerCandidacy candidacy;
        private final WorkerDiscovery discovery;
        private boolean active;

        Candidate(String name, long clock) {
            node = network.addNode(name, clock);
            candidacy = new ControllerCandidacy(
                    node.openEndpoint(
                            EventBusAddresses.MAIN_ENDPOINT,
                            (from, request) -> Future.failedFuture("unexpected request")),
                    node.scheduler(),
                    new SplittableRandom(name.hashCode()));
            discovery = new WorkerDiscovery(node.nodeList());
            node.startHeartbeats(() -> MembershipSamples.controller(node, name, candidacy.eligibleForMillis()));
            check();
        }

        private void check() {
            boolean now = candidacy.isActive(discovery, node.session());
            if (now != active) {
                roleChanges.add(now);
            }
            active = now;
            node.scheduler().schedule(250, this::check);
        }
    }

    @Test
    void theProposerNumberIsInTheControllerRange() {
        Candidate one = new Candidate("c1", 0);
        assertTrue(WorkerSet.isController(one.candidacy.proposerNumber()));
        assertTrue(one.candidacy.proposerNumber() <= 0xffff);
    }

    @Test
    void aStandbyTakesOverRightAfterAWithdrawal() {
        Candidate first = new Candidate("c1", 0);
        network.advance(5_000);
        Candidate second = new Candidate("c2", 0);
        network.advance(5_000);
        first.candidacy.withdraw();
        network.advance(1_000);
        assertFalse(first.active);
        assertTrue(second.active);
    }

    /** The controller may keep running after it has withdrawn, while the others restart. */
    @Test
    void aWithdrawnControllerNeverBecomesActive() {
        Candidate left = new Candidate("c1", 0);
        left.candidacy.withdraw();
        network.advance(60_000);
        assertFalse(left.active);
        Candidate late = new Candidate("c2", 0);
        network.advance(5_000);
        assertFalse(left.active);
        assertTrue(late.active);
    }

    @Test
    void theOldestCandidateIsActiveRegardlessOfClocks() {
        Candidate first = new Candidate("c9", 3);
        network.advance(5_000);
        Candidate second = new Candidate("c1", 9_000_000);
        network.advance(5_000);
        assertTrue(first.active);
        assertFalse(second.active);
    }

    @Test
    void controllersThatStartTogetherDoNotSwapRoles() {
        Candidate first = new Candidate("c1", 0);
        network.advance(130);
        Candidate second = new Candidate("c2", 70_000);
        network.advance(5_000);
        assertTrue(first.active ^ second.active);
        roleChanges.clear();
        network.advance(60_000);
        assertEquals(List.of(), roleChanges);
    }

    /** Otherwise two controllers that started a second apart could keep swapping roles. */
    @Test
    void onlyTheActiveCandidacyAges() {
        Candidate first = new Candidate("c1", 0);
        network.advance(1_000);
        Candidate second = new Candidate("c2", 0);
        network.advance(10_000);
        assertTrue(first.active);
        assertFalse(second.active);
        assertTrue(first.candidacy.eligibleForMillis() >= 10_000);
        assertTrue(second.candidacy.eligibleForMillis() <= 250);
    }

    @Test
    void aFrozenControllerIsReplacedAndReturnsAsStandby() {
        Candidate first = new Candidate("c1", 0);
        network.advance(5_000);
        Candidate second = new Candidate("c2", 0);
        network.advance(5_000);
        first.node.freeze(10_000);
        network.advance(3_000);
        assertTrue(second.active);
        roleChanges.clear();
        network.advance(20_000);
        assertFalse(first.active);
        assertTrue(second.active);
        assertEquals(List.of(false), roleChanges, "c1 steps down when it resumes");
    }

    /** After a freeze, a heartbeat may go out before the next check. It must not claim the old age. */
    @Test
    void aFreezeResetsTheAgeAtOnce() {
        Candidate first = new Candidate("c1", 0);
        network.advance(5_000);
        first.node.freeze(3_000);
        network.advance(2_900);
        assertEquals(1, first.candidacy.eligibleForMillis());
    }
}
