package io.trivet.core.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.BootstrapCheck.DiscoveredWorker;
import io.trivet.core.topology.BootstrapCheck.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BootstrapCheckTest {
    private static final List<String> MAP_VOTERS = List.of("b", "a", "c");
    private static final UUID CLUSTER = new UUID(7, 7);
    private static final DiscoveredWorker A = free("a", 1);
    private static final DiscoveredWorker B = free("b", 2);
    private static final DiscoveredWorker C = free("c", 3);

    private static DiscoveredWorker free(String name, long identity) {
        return new DiscoveredWorker(name, new UUID(0, identity), Optional.empty());
    }

    private static DiscoveredWorker member(String name, long identity) {
        return new DiscoveredWorker(name, new UUID(0, identity), Optional.of(CLUSTER));
    }

    private static Verdict judge(DiscoveredWorker... heard) {
        Map<String, DiscoveredWorker> byName = new TreeMap<>();
        for (DiscoveredWorker worker : heard) {
            byName.put(worker.name(), worker);
        }
        return BootstrapCheck.decide(MAP_VOTERS, byName);
    }

    private static void assertWaits(String why, DiscoveredWorker... heard) {
        String told = assertInstanceOf(Verdict.Wait.class, judge(heard)).reason();
        assertTrue(told.contains(why), told);
    }

    @Test
    void aClusterIsFoundedWhenEachElectorAnswersInTheOrderOfTheSettings() {
        assertEquals(new Verdict.Bootstrap(List.of(B, A, C)), judge(A, B, C));
        assertEquals(new Verdict.Bootstrap(List.of(B, A, C)), judge(A, B, C, free("another", 4)));
    }

    @Test
    void aMajorityOfTheElectorsIsNotEnough() {
        assertWaits("map voter c", A, B);
        assertWaits("map voter b", A, C, free("another", 4));
        assertWaits("map voter b");
    }

    @Test
    void whereOneBelongsToAClusterNoneIsFounded() {
        assertEquals(new Verdict.Join(CLUSTER), judge(A, B, member("c", 3)));
        assertEquals(new Verdict.Join(CLUSTER), judge(A, member("c", 3)), "also while electors are missing");
    }

    @Test
    void aWorkerThatIsNoElectorCountsToo() {
        assertEquals(new Verdict.Join(CLUSTER), judge(A, B, C, member("another", 4)));
    }

    @Test
    void twoElectorsOnOneDatabaseAreNotTwo() {
        assertWaits("Map voter c uses the database of another", A, B, free("c", 1));
    }
}
