package io.trivet.core.planning;

import static io.trivet.core.planning.PlacementFixtures.PARTITIONS;
import static io.trivet.core.planning.PlacementFixtures.REPLICAS;
import static io.trivet.core.planning.PlacementFixtures.candidates;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.PartitionPlacement;
import io.trivet.core.topology.WorkerInfo;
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
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, candidates(workers, 3), REPLICAS);

        assertTrue(PlacementFixtures.crowded(placement, candidates(workers, 3)).isEmpty());
        assertTrue(PlacementFixtures.maxLoad(placement) <= PlacementFixtures.loadCap(placement, workers));
    }

    @Test
    void staysSpreadWhileZonesGrowAndShrinkTogether() {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, candidates(3, 3), REPLICAS);
        List<Integer> sizes =
                new ArrayList<>(IntStream.rangeClosed(4, 60).boxed().toList());
        IntStream.rangeClosed(3, 59).map(size -> 62 - size).forEach(sizes::add);
        for (int workers : sizes) {
            placement = Placement.rebalance(placement, candidates(workers, 3), REPLICAS);
            if (workers % 3 == 0) {
                assertTrue(
                        PlacementFixtures.crowded(placement, candidates(workers, 3))
                                .isEmpty(),
                        workers + " workers");
            }
        }
    }

    @Test
    void withMoreZonesThanReplicasNoTwoShareOne() {
        for (int zones : new int[] {4, 5, 7, 30}) {
            List<PartitionPlacement> placement = Placement.initial(PARTITIONS, candidates(30, zones), REPLICAS);

            assertTrue(
                    PlacementFixtures.crowded(placement, candidates(30, zones)).isEmpty(), zones + " zones");
        }
    }

    @Test
    void withTwoZonesEachPartitionIsInBoth() {
        Map<Integer, String> zones = PlacementFixtures.zones(candidates(10, 2));
        for (PartitionPlacement each : Placement.initial(PARTITIONS, candidates(10, 2), REPLICAS)) {
            assertEquals(2, zonesOf(each, zones).size());
        }
    }

    @Test
    void smallZonesHoldMoreSoThatNoZoneHasAMajority() {
        List<Placement.Candidate> unequal = zones(1, 1, 2);
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, unequal, REPLICAS);

        assertTrue(PlacementFixtures.crowded(placement, unequal).isEmpty());
        assertEquals(Map.of(0, 128, 1, 128, 2, 64, 3, 64), PlacementFixtures.loads(placement));
    }

    @Test
    void theCapHoldsUntilAllWorkersHaveAZone() {
        List<Placement.Candidate> mixed = zones(1, 1);
        IntStream.range(2, 14).forEach(worker -> mixed.add(new Placement.Candidate(worker, WorkerInfo.DEFAULT_ZONE)));

        assertEquals(34, PlacementFixtures.maxLoad(Placement.initial(PARTITIONS, mixed, REPLICAS)));
    }

    /** One of two zones has a majority in any case, so a full disk in the small zone would gain nothing. */
    @Test
    void withTwoZonesTheCapTakesPriority() {
        List<Placement.Candidate> unequal = zones(2, 12);
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, unequal, REPLICAS);

        assertEquals(34, PlacementFixtures.loadCap(placement, 14));
        assertEquals(34, PlacementFixtures.maxLoad(placement));
        assertCrowdedOnlyWhereZonesAreFull(placement, unequal);
    }

    @ParameterizedTest(name = "a worker joins zone {0}")
    @ValueSource(ints = {0, 1, 2})
    void aWorkerThatMakesRoomInAZoneIsUsedForIt(int zone) {
        List<Placement.Candidate> before = zones(2, 2, 10);
        List<Placement.Candidate> after = new ArrayList<>(before);
        after.add(PlacementFixtures.candidate(99, zone));
        List<PartitionPlacement> placement =
                Placement.rebalance(Placement.initial(PARTITIONS, before, REPLICAS), after, REPLICAS);

        assertEquals(PARTITIONS / (zone == 2 ? 11 : 3), PlacementFixtures.load(placement, 99), 1);
        assertTrue(PlacementFixtures.crowded(placement, after).isEmpty());
    }

    @Test
    void aNewZoneIsUsedAtOnce() {
        List<Placement.Candidate> before = zones(3, 3);
        List<Placement.Candidate> after = zones(3, 3, 3);
        List<PartitionPlacement> placement =
                Placement.rebalance(Placement.initial(PARTITIONS, before, REPLICAS), after, REPLICAS);

        assertTrue(PlacementFixtures.crowded(placement, after).isEmpty());
    }

    /** Two replicas may share a zone only if all workers in the unused zones are at the cap. */
    static void assertCrowdedOnlyWhereZonesAreFull(
            List<PartitionPlacement> placement, List<Placement.Candidate> candidates) {
        Map<Integer, String> zones = PlacementFixtures.zones(candidates);
        Map<Integer, Integer> loads = PlacementFixtures.loads(placement);
        int bound = PlacementFixtures.loadCap(placement, candidates.size());
        Set<String> roomy = candidates.stream()
                .filter(each -> loads.getOrDefault(each.number(), 0) < bound)
                .map(Placement.Candidate::zone)
                .collect(Collectors.toSet());
        for (PartitionPlacement each : PlacementFixtures.crowded(placement, candidates)) {
            Set<String> own = zonesOf(each, zones);
            assertTrue(own.containsAll(roomy) || own.size() == REPLICAS, each + " could be spread to " + roomy);
        }
    }

    private static Set<String> zonesOf(PartitionPlacement replicas, Map<Integer, String> zones) {
        return replicas.workers().stream().mapToObj(zones::get).collect(Collectors.toSet());
    }

    private static List<Placement.Candidate> zones(int... sizes) {
        List<Placement.Candidate> candidates = new ArrayList<>();
        for (int zone = 0; zone < sizes.length; zone++) {
            for (int i = 0; i < sizes[zone]; i++) {
                candidates.add(PlacementFixtures.candidate(
                        Arrays.stream(sizes, 0, zone).sum() + i, zone));
            }
        }
        return candidates;
    }
}
