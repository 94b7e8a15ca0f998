package io.trivet.core.planning;

import static io.trivet.core.planning.PlacementFixtures.PARTITIONS;
import static io.trivet.core.planning.PlacementFixtures.REPLICAS;
import static io.trivet.core.planning.PlacementFixtures.candidates;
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
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, candidates(workers, 1), REPLICAS);

        assertComplete(placement, REPLICAS);
        assertTrue(PlacementFixtures.maxLoad(placement) <= PlacementFixtures.loadCap(placement, workers));
        assertEquals(workers, PlacementFixtures.loads(placement).size());
    }

    @ParameterizedTest(name = "{0} workers and one more")
    @MethodSource("clusterSizes")
    void aJoinMovesLittleMoreThanTheNewWorkersFairLoad(int workers) {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, candidates(workers, 1), REPLICAS);
        List<PartitionPlacement> after = Placement.rebalance(before, candidates(workers + 1, 1), REPLICAS);
        double ideal = PlacementFixtures.mean(after, workers + 1);

        assertComplete(after, REPLICAS);
        assertTrue(PlacementFixtures.moves(before, after) <= PlacementFixtures.maxMoves(ideal));
        assertTrue(PlacementFixtures.load(after, workers) >= Math.floor(ideal), "the new worker has its fair load");
        assertTrue(PlacementFixtures.maxLoad(after) <= PlacementFixtures.loadCap(after, workers + 1));
    }

    @ParameterizedTest(name = "{0} workers and each leaving")
    @MethodSource("clusterSizes")
    void aLeaveMovesLittleMoreThanWhatTheWorkerHeld(int workers) {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, candidates(workers, 1), REPLICAS);
        for (int leaving = 0; leaving < workers; leaving += 1 + workers / 8) {
            List<Placement.Candidate> rest = new ArrayList<>(candidates(workers, 1));
            rest.remove(leaving);
            List<PartitionPlacement> after = Placement.rebalance(before, rest, REPLICAS);

            assertComplete(after, Math.min(REPLICAS, rest.size()));
            assertEquals(0, PlacementFixtures.load(after, leaving));
            assertTrue(PlacementFixtures.moves(before, after)
                    <= PlacementFixtures.maxMoves(PlacementFixtures.load(before, leaving)));
            assertTrue(PlacementFixtures.maxLoad(after) <= PlacementFixtures.loadCap(after, rest.size()));
        }
    }

    @ParameterizedTest(name = "{0} workers")
    @MethodSource("clusterSizes")
    void preferredLeadersAreEven(int workers) {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, candidates(workers, 1), REPLICAS);

        for (long led : PlacementFixtures.leaderCounts(placement).values()) {
            assertTrue(led >= PARTITIONS / workers && led <= (PARTITIONS + workers - 1) / workers);
        }
    }

    @ParameterizedTest(name = "{0} workers and one more")
    @MethodSource("clusterSizes")
    void preferredLeadersStayWherePossible(int workers) {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, candidates(workers, 1), REPLICAS);
        List<PartitionPlacement> after = Placement.rebalance(before, candidates(workers + 1, 1), REPLICAS);
        long optionalMoves = IntStream.range(0, PARTITIONS)
                .filter(p -> after.get(p).preferredLeader() != before.get(p).preferredLeader())
                .filter(p -> after.get(p).workers().contains(before.get(p).preferredLeader()))
                .count();

        assertTrue(optionalMoves <= PARTITIONS / (workers + 1) + REPLICAS, "optional leader moves: " + optionalMoves);
    }

    @ParameterizedTest(name = "{0} workers, {1} replicas wanted")
    @CsvSource({"1, 3", "2, 3", "3, 3", "4, 5", "7, 1"})
    void aPartitionHasAsManyReplicasAsThereAreWorkers(int workers, int replicas) {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, candidates(workers, 1), replicas);

        assertComplete(placement, Math.min(workers, replicas));
    }

    @Test
    void growsFromOneWorkerToManyAndBack() {
        List<PartitionPlacement> placement = Placement.initial(PARTITIONS, candidates(1, 1), REPLICAS);
        for (int workers : new int[] {2, 3, 4, 9, 100, 9, 4, 3, 2, 1}) {
            placement = Placement.rebalance(placement, candidates(workers, 1), REPLICAS);

            assertComplete(placement, Math.min(REPLICAS, workers));
            assertTrue(PlacementFixtures.maxLoad(placement) <= PlacementFixtures.loadCap(placement, workers));
        }
    }

    @Test
    void withoutWorkersPartitionsHaveNoReplicas() {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, candidates(3, 1), REPLICAS);

        assertEquals(
                Collections.nCopies(PARTITIONS, PartitionPlacement.none()),
                Placement.rebalance(before, List.of(), REPLICAS));
        assertEquals(List.of(), Placement.initial(0, candidates(3, 1), REPLICAS));
    }

    @Test
    void dropsSurplusReplicas() {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, candidates(15, 5), 5);
        List<PartitionPlacement> after = Placement.rebalance(before, candidates(15, 5), REPLICAS);

        assertComplete(after, REPLICAS);
        assertTrue(PlacementFixtures.crowded(after, candidates(15, 5)).isEmpty());
    }

    @Test
    void aReplacementWorkerInheritsTheReplicas() {
        List<PartitionPlacement> before = Placement.initial(PARTITIONS, candidates(12, 3), REPLICAS);
        List<Placement.Candidate> others = new ArrayList<>(candidates(12, 3));
        others.set(5, PlacementFixtures.candidate(12, 5 % 3));
        List<PartitionPlacement> after = Placement.rebalance(before, others, REPLICAS);

        assertEquals(PlacementFixtures.load(before, 5), PlacementFixtures.moves(before, after));
        assertTrue(PlacementFixtures.load(after, 12) >= PlacementFixtures.load(before, 5) - 1);
    }

    @Test
    void theOrderOfCandidatesDoesNotMatter() {
        List<Placement.Candidate> ordered = candidates(20, 4);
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

    /** With consistent hashing, clusters that differ by one worker place most replicas alike. */
    @Test
    void firstPlacementsOfSimilarClustersAreSimilar() {
        List<PartitionPlacement> one = Placement.initial(1_024, candidates(20, 1), REPLICAS);
        List<PartitionPlacement> two = Placement.initial(1_024, candidates(21, 1), REPLICAS);

        assertTrue(
                PlacementFixtures.moves(one, two) < 1_024 * REPLICAS / 2,
                "moved: " + PlacementFixtures.moves(one, two));
    }

    @Test
    void rejectsInvalidArguments() {
        List<Placement.Candidate> duplicates =
                List.of(new Placement.Candidate(1, "a"), new Placement.Candidate(1, "b"));

        assertThrows(IllegalArgumentException.class, () -> Placement.initial(PARTITIONS, duplicates, REPLICAS));
        assertThrows(IllegalArgumentException.class, () -> Placement.initial(PARTITIONS, candidates(3, 1), 0));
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
