package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Ballot;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs as worker 1, the preferred leader of partitions 1 and 4. */
final class LeaderlessPartitionsTest {
    private static final Ballot BALLOT = Ballot.of(0, 1, 0);

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode here = network.addNode("w1", 9_000);
    private final InMemoryNode zero = network.addNode("w0", 0);
    private final InMemoryNode two = network.addNode("w2", 0);
    private final ClusterMap map = MembershipSamples.map(6);
    private final LeaderlessPartitions leaderless = new LeaderlessPartitions(here.nodeList());

    private List<Integer> due() {
        return leaderless.dueFor(1, map, Set.of(), here.scheduler().nowMillis());
    }

    private void hear(InMemoryNode other, int number, Integer... leads) {
        Map<Integer, Ballot> led = new TreeMap<>();
        List.of(leads).forEach(partition -> led.put(partition, BALLOT));
        here.nodeList().onHeartbeat(MembershipSamples.worker(other, number, 1, 1, led));
    }

    private void hearBoth() {
        hear(zero, 0);
        hear(two, 2);
    }

    @Test
    void thePreferredLeaderClaimsAfterTheGracePeriod() {
        hearBoth();
        assertEquals(List.of(), due());
        network.advance(1_499);
        assertEquals(List.of(), due());
        network.advance(1);
        assertEquals(List.of(1, 4), due());
    }

    @Test
    void takesThePartitionsOfASlowLeader() {
        MembershipSamples.markSlow(here.nodeList(), 0);
        hear(zero, 0, 0);
        hear(two, 2, 1, 2, 3, 4, 5);
        due();
        network.advance(1_500);
        assertEquals(List.of(0), due());
    }

    @Test
    void aSlowWorkerClaimsOnlyAfterAllOthersHaveFailedTo() {
        MembershipSamples.markSlow(here.nodeList(), 1);
        hearBoth();
        due();
        network.advance(1_500);
        assertEquals(List.of(), due());
        network.advance(60_000);
        hearBoth();
        assertEquals(6, due().size());
    }

    @Test
    void skipsPartitionsWithALeader() {
        hear(zero, 0, 1);
        hear(two, 2);
        due();
        network.advance(1_500);
        hear(zero, 0, 1);
        hear(two, 2);
        assertEquals(List.of(4), due());
    }

    @Test
    void aTemporaryLeaderRestartsTheWait() {
        hearBoth();
        due();
        network.advance(1_400);
        hear(zero, 0, 1, 4);
        due();
        hearBoth();
        due();
        network.advance(1_000);
        assertEquals(List.of(), due());
    }

    @Test
    void theFirstReachableVoterReplacesAnUnreachablePreferredLeader() {
        hearBoth();
        due();
        network.advance(1_000);
        hear(two, 2);
        network.advance(1_500);
        hear(two, 2);
        assertEquals(List.of(0, 1, 3, 4), due());
    }

    @Test
    void theNextCandidateClaimsIfTheFirstDoesNot() {
        hearBoth();
        due();
        for (int passed = 0; passed < 31_000; passed += 500) {
            assertEquals(passed < 1_500 ? List.of() : List.of(1, 4), due());
            network.advance(500);
            hearBoth();
        }
        network.advance(500);
        hearBoth();
        assertEquals(List.of(0, 1, 3, 4), due(), "worker 0 has had its turn, and worker 2 comes after it");
    }

    @Test
    void anIsolatedWorkerClaimsNothing() {
        hearBoth();
        due();
        network.advance(60_000);
        assertEquals(List.of(), due());
        hearBoth();
        assertEquals(List.of(), due(), "the grace period restarts after reconnecting");
        network.advance(1_500);
        assertEquals(List.of(1, 4), due());
    }
}
