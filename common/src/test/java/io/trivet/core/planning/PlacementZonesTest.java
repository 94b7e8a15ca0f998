package io.trivet.core.planning;

import static io.trivet.core.planning.PlacementFixtures.PARTITIONS;
import static io.trivet.core.planning.PlacementFixtures.REPLICAS;
import static io.trivet.core.planning.PlacementFixtures.crew;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.PartitionPlacement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementZonesTest {

    static IntStream equalZones() {
        return IntStream.rangeClosed(1, 33).map(perZone -> perZone * 3);
    }

    @ParameterizedTest(name = "{0} workers in 3 zones")
    @MethodSource("equalZones")
    void withThreeEqualZonesNoTwoReplicasShareOne(int workers) {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, crew(workers, 3), REPLICAS);

        assertTrue(PlacementFixtures.crowded(placement, crew(workers, 3)).isEmpty());
        assertTrue(PlacementFixtures.fullest(placement) <= PlacementFixtures.mostAllowed(placement, workers));
    }

    @Test
    void staysSpreadWhileZonesGrowAndShrinkTogether() {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, crew(3, 3), REPLICAS);
        List<Integer> sizes =
                new ArrayList<>(IntStream.rangeClosed(4, 60).boxed().toList());
        IntStream.rangeClosed(3, 59).map(size -> 62 - size).forEach(sizes::add);
        for (int workers : sizes) {
            placement = Placement.rebalance(placement, crew(workers, 3), REPLICAS);
            if (workers % 3 == 0) {
                assertTrue(
                        PlacementFixtures.crowded(placement, crew(workers, 3)).isEmpty(), workers + " workers");
            }
        }
    }

    @Test
    void withMoreZonesThanReplicasNoTwoShareOne() {
        for (int zones : new int[] {4, 5, 7, 30}) {
            List<PartitionPlacement> placement = Placement.initial(PARTITIONS, crew(30, zones), REPLICAS);

            assertTrue(PlacementFixtures.crowded(placement, crew(30, zones)).isEmpty(), zones + " zones");
        }
    }

    @Test
    void withTwoZonesEachPartitionIsInBoth() {
        Map<Integer, String> zones = PlacementFixtures.zones(crew(10, 2));
        for (PartitionPlacement each : Placement.initial(PARTITIONS, crew(10, 2), REPLICAS)) {
            assertEquals(2, zonesOf(each, zones).size());
        }
    }

    /** 3, 3 and 4 workers: the small zones' share is above the mean but below the bound, so zones come first. */
    @Test
    void smallZonesHoldMoreThanTheirShareWhenTheBoundPermits() {
        List<Placement.Candidate> unequal = zones(3, 3, 4);

        assertTrue(PlacementFixtures.crowded(Placement.initial(PARTITIONS, unequal, REPLICAS), unequal)
                .isEmpty());
    }

    /** 2, 2 and 10 workers: a zone of two can hold 2 × 34 replicas at most, so 60 partitions are not in it. */
    @Test
    void theBoundComesBeforeTheZones() {
        List<Placement.Candidate> unequal = zones(2, 2, 10);
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, unequal, REPLICAS);

        assertEquals(34, PlacementFixtures.mostAllowed(placement, 14));
        assertEquals(34, PlacementFixtures.fullest(placement));
        assertCrowdedOnlyWhereZonesAreFull(placement, unequal);
        for (int worker = 0; worker < 4; worker++) {
            assertEquals(34, PlacementFixtures.load(placement, worker));
        }
    }

    @ParameterizedTest(name = "a worker joins zone {0}")
    @ValueSource(ints = {0, 1, 2})
    void aWorkerThatMakesRoomInAZoneIsUsedForIt(int zone) {
        List<Placement.Candidate> before = zones(2, 2, 10);
        List<Placement.Candidate> after = new ArrayList<>(before);
        after.add(PlacementFixtures.candidate(99, zone));
        List<PartitionPlacement> placement =
                Placement.rebalance(Placement.initial(PARTITIONS, before, REPLICAS), after, REPLICAS);

        assertTrue(PlacementFixtures.fullest(placement) <= PlacementFixtures.mostAllowed(placement, 15));
        assertCrowdedOnlyWhereZonesAreFull(placement, after);
    }

    @Test
    void aNewZoneIsUsedAtOnce() {
        List<Placement.Candidate> before = zones(3, 3);
        List<Placement.Candidate> after = zones(3, 3, 3);
        List<PartitionPlacement> placement =
                Placement.rebalance(Placement.initial(PARTITIONS, before, REPLICAS), after, REPLICAS);

        assertTrue(PlacementFixtures.crowded(placement, after).isEmpty());
    }

    /** Wherever two replicas share a zone, every worker of every zone without one is at the bound. */
    static void assertCrowdedOnlyWhereZonesAreFull(List<PartitionPlacement> placement, List<Placement.Candidate> crew) {
        Map<Integer, String> zones = PlacementFixtures.zones(crew);
        Map<Integer, Integer> loads = PlacementFixtures.loads(placement);
        int bound = PlacementFixtures.mostAllowed(placement, crew.size());
        Set<String> roomy = crew.stream()
                .filter(each -> loads.getOrDefault(each.number(), 0) < bound)
                .map(Placement.Candidate::zone)
                .collect(Collectors.toSet());
        for (PartitionPlacement each : PlacementFixtures.crowded(placement, crew)) {
            Set<String> own = zonesOf(each, zones);
            assertTrue(own.containsAll(roomy) || own.size() == REPLICAS, each + " could be spread to " + roomy);
        }
    }

    private static Set<String> zonesOf(PartitionPlacement replicas, Map<Integer, String> zones) {
        return replicas.workers().stream().mapToObj(zones::get).collect(Collectors.toSet());
    }

    /** Zones of the given sizes. */
    private static List<Placement.Candidate> zones(int... sizes) {
        List<Placement.Candidate> crew = new ArrayList<>();
        for (int zone = 0; zone < sizes.length; zone++) {
            for (int i = 0; i < sizes[zone]; i++) {
                crew.add(PlacementFixtures.candidate(
                        Arrays.stream(sizes, 0, zone).sum() + i, zone));
            }
        }
        return crew;
    }
}
