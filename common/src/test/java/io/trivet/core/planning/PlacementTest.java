package io.trivet.core.planning;

import static io.trivet.core.planning.PlacementFixtures.PARTITIONS;
import static io.trivet.core.planning.PlacementFixtures.REPLICAS;
import static io.trivet.core.planning.PlacementFixtures.crew;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.PartitionPlacement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PlacementTest {

    static IntStream clusterSizes() {
        return IntStream.rangeClosed(4, 100);
    }

    @ParameterizedTest(name = "{0} workers")
    @MethodSource("clusterSizes")
    void noWorkerHoldsMoreThanItsBound(int workers) {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, crew(workers, 1), REPLICAS);

        assertComplete(placement, REPLICAS);
        assertTrue(PlacementFixtures.fullest(placement) <= PlacementFixtures.mostAllowed(placement, workers));
        assertEquals(workers, PlacementFixtures.loads(placement).size());
    }

    @ParameterizedTest(name = "{0} workers and one more")
    @MethodSource("clusterSizes")
    void aJoinMovesLittleMoreThanTheShareOfTheNewWorker(int workers) {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, crew(workers, 1), REPLICAS);
        List<PartitionPlacement> after = Placement.rebalance(before, crew(workers + 1, 1), REPLICAS);
        double ideal = PlacementFixtures.mean(after, workers + 1);

        assertComplete(after, REPLICAS);
        assertTrue(PlacementFixtures.moves(before, after) <= PlacementFixtures.movesAllowed(ideal));
        assertTrue(PlacementFixtures.load(after, workers) >= Math.floor(ideal), "the new worker got its share");
        assertTrue(PlacementFixtures.fullest(after) <= PlacementFixtures.mostAllowed(after, workers + 1));
    }

    @ParameterizedTest(name = "{0} workers and each leaving")
    @MethodSource("clusterSizes")
    void aLeaveMovesLittleMoreThanWhatTheWorkerHeld(int workers) {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, crew(workers, 1), REPLICAS);
        for (int leaver = 0; leaver < workers; leaver += 1 + workers / 8) {
            List<Placement.Candidate> rest = new ArrayList<>(crew(workers, 1));
            rest.remove(leaver);
            List<PartitionPlacement> after = Placement.rebalance(before, rest, REPLICAS);

            assertComplete(after, Math.min(REPLICAS, rest.size()));
            assertEquals(0, PlacementFixtures.load(after, leaver));
            assertTrue(PlacementFixtures.moves(before, after)
                    <= PlacementFixtures.movesAllowed(PlacementFixtures.load(before, leaver)));
            assertTrue(PlacementFixtures.fullest(after) <= PlacementFixtures.mostAllowed(after, rest.size()));
        }
    }

    @ParameterizedTest(name = "{0} workers")
    @MethodSource("clusterSizes")
    void primariesAreEven(int workers) {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, crew(workers, 1), REPLICAS);

        for (long led : PlacementFixtures.primaries(placement).values()) {
            assertTrue(led >= PARTITIONS / workers && led <= (PARTITIONS + workers - 1) / workers);
        }
    }

    @ParameterizedTest(name = "{0} workers and one more")
    @MethodSource("clusterSizes")
    void primariesStayWhereTheyCan(int workers) {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, crew(workers, 1), REPLICAS);
        List<PartitionPlacement> after = Placement.rebalance(before, crew(workers + 1, 1), REPLICAS);
        long movedAtWill = IntStream.range(0, PARTITIONS)
                .filter(p -> after.get(p).preferredLeader() != before.get(p).preferredLeader())
                .filter(p -> after.get(p).workers().contains(before.get(p).preferredLeader()))
                .count();

        assertTrue(movedAtWill <= PARTITIONS / (workers + 1) + REPLICAS, "moved at will: " + movedAtWill);
    }

    @ParameterizedTest(name = "{0} workers, {1} replicas wanted")
    @CsvSource({"1, 3", "2, 3", "3, 3", "4, 5", "7, 1"})
    void aPartitionHasAsManyReplicasAsThereAreWorkers(int workers, int replicas) {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, crew(workers, 1), replicas);

        assertComplete(placement, Math.min(workers, replicas));
    }

    @Test
    void growsFromOneWorkerToManyAndBack() {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, crew(1, 1), REPLICAS);
        for (int workers : new int[] {2, 3, 4, 9, 100, 9, 4, 3, 2, 1}) {
            placement = Placement.rebalance(placement, crew(workers, 1), REPLICAS);

            assertComplete(placement, Math.min(REPLICAS, workers));
            assertTrue(PlacementFixtures.fullest(placement) <= PlacementFixtures.mostAllowed(placement, workers));
        }
    }

    @Test
    void withoutWorkersPartitionsAreNowhere() {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, crew(3, 1), REPLICAS);

        assertEquals(
                Collections.nCopies(PARTITIONS, PartitionPlacement.none()),
                Placement.rebalance(before, List.of(), REPLICAS));
        assertEquals(List.of(), Placement.initial(0, crew(3, 1), REPLICAS));
    }

    @Test
    void surplusReplicasAreGivenUp() {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, crew(15, 5), 5);
        List<PartitionPlacement> after = Placement.rebalance(before, crew(15, 5), REPLICAS);

        assertComplete(after, REPLICAS);
        assertTrue(PlacementFixtures.crowded(after, crew(15, 5)).isEmpty());
    }

    @Test
    void aReplacedWorkersReplicasGoToWhoReplacesIt() {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, crew(12, 3), REPLICAS);
        List<Placement.Candidate> others = new ArrayList<>(crew(12, 3));
        others.set(5, PlacementFixtures.candidate(12, 5 % 3));
        List<PartitionPlacement> after = Placement.rebalance(before, others, REPLICAS);

        assertEquals(PlacementFixtures.load(before, 5), PlacementFixtures.moves(before, after));
        assertTrue(PlacementFixtures.load(after, 12) >= PlacementFixtures.load(before, 5) - 1);
    }

    @Test
    void theOrderOfCandidatesDoesNotMatter() {
        List<Placement.Candidate> ordered = crew(20, 4);
        List<Placement.Candidate> shuffled = new ArrayList<>(ordered);
        Collections.shuffle(shuffled, new Random(1));
        List<PartitionPlacement> first = Placement.initial(PARTITIONS, ordered, REPLICAS);

        assertEquals(first, Placement.initial(PARTITIONS, shuffled, REPLICAS));
        assertEquals(
                Placement.rebalance(first, ordered.subList(0, 17), REPLICAS),
                Placement.rebalance(
                        first,
                        shuffled.stream().filter(each -> each.number() < 17).toList(),
                        REPLICAS));
    }

    /** What consistent hashing is for: clusters that differ in one worker agree about most partitions. */
    @Test
    void firstPlacementsOfSimilarClustersAreSimilar() {
        List<PartitionPlacement> one = Placement.initial(1_024, crew(20, 1), REPLICAS);
        List<PartitionPlacement> two = Placement.initial(1_024, crew(21, 1), REPLICAS);

        assertTrue(
                PlacementFixtures.moves(one, two) < 1_024 * REPLICAS / 2,
                "moved: " + PlacementFixtures.moves(one, two));
    }

    @Test
    void refusesWhatMakesNoSense() {
        List<Placement.Candidate> twins = List.of(new Placement.Candidate(1, "a"), new Placement.Candidate(1, "b"));

        assertThrows(IllegalArgumentException.class, () -> Placement.initial(PARTITIONS, twins, REPLICAS));
        assertThrows(IllegalArgumentException.class, () -> Placement.initial(PARTITIONS, crew(3, 1), 0));
        assertThrows(IllegalArgumentException.class, () -> new Placement.Candidate(0x8000, "a"));
    }

    private static void assertComplete(List<PartitionPlacement> placement, int replicas) {
        assertEquals(PARTITIONS, placement.size());
        for (PartitionPlacement each : placement) {
            assertEquals(replicas, each.workers().size());
            assertTrue(each.workers().contains(each.preferredLeader()));
        }
    }
}
