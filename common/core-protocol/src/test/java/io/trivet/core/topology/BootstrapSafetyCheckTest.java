package io.trivet.core.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.BootstrapSafetyCheck.DiscoveredWorker;
import io.trivet.core.topology.BootstrapSafetyCheck.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BootstrapSafetyCheckTest {
    private static final List<String> MAP_VOTERS = List.of("b", "a", "c");
    private static final UUID CLUSTER = new UUID(7, 7);
    private static final DiscoveredWorker A = fresh("a", 1);
    private static final DiscoveredWorker B = fresh("b", 2);
    private static final DiscoveredWorker C = fresh("c", 3);

    private static DiscoveredWorker fresh(String name, long identity) {
        return new DiscoveredWorker(name, new UUID(0, identity), Optional.empty());
    }

    private static DiscoveredWorker joined(String name, long identity) {
        return new DiscoveredWorker(name, new UUID(0, identity), Optional.of(CLUSTER));
    }

    private static Verdict decide(DiscoveredWorker... discovered) {
        Map<String, DiscoveredWorker> byName = new TreeMap<>();
        for (DiscoveredWorker worker : discovered) {
            byName.put(worker.name(), worker);
        }
        return BootstrapSafetyCheck.decide(MAP_VOTERS, byName);
    }

    private static void assertWaits(String reason, DiscoveredWorker... discovered) {
        String message =
                assertInstanceOf(Verdict.Wait.class, decide(discovered)).reason();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void bootstrapsWithAllMapVotersInConfiguredOrder() {
        assertEquals(new Verdict.Bootstrap(List.of(B, A, C)), decide(A, B, C));
        assertEquals(new Verdict.Bootstrap(List.of(B, A, C)), decide(A, B, C, fresh("another", 4)));
    }

    @Test
    void aMajorityOfMapVotersIsNotEnough() {
        assertWaits("map voter c", A, B);
        assertWaits("map voter b", A, C, fresh("another", 4));
        assertWaits("map voter b");
    }

    @Test
    void joinsTheClusterOfAMapVoter() {
        assertEquals(new Verdict.Join(CLUSTER), decide(A, B, joined("c", 3)));
        assertEquals(new Verdict.Join(CLUSTER), decide(A, joined("c", 3)), "even while map voters are missing");
    }

    @Test
    void joinsTheClusterOfAnyOtherWorker() {
        assertEquals(new Verdict.Join(CLUSTER), decide(A, B, C, joined("another", 4)));
    }

    @Test
    void waitsIfTwoMapVotersShareADatabase() {
        assertWaits("Map voter c uses the database of another", A, B, fresh("c", 1));
    }
}
