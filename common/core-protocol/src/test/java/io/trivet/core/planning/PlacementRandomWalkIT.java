package io.trivet.core.planning;

import static io.trivet.core.planning.PlacementFixtures.PARTITIONS;
import static io.trivet.core.planning.PlacementFixtures.REPLICAS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.PartitionPlacement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the placement bounds still hold after hundreds of random joins and leaves. */
class PlacementRandomWalkIT {

    private static final int STEPS = 500;

    @ParameterizedTest(name = "{1} to {2} workers, seed {0}")
    @CsvSource({"1, 3, 100", "2, 3, 100", "3, 4, 30", "4, 90, 100", "5, 90, 100", "6, 60, 100"})
    void boundsHoldWithoutZones(long seed, int minWorkers, int maxWorkers) {
        Walk walk = new Walk(seed, minWorkers, maxWorkers, 1);
        for (int i = 0; i < STEPS; i++) {
            walk.step();
            walk.assertLoads();
            walk.assertMoves();
            walk.assertLeaders();
            walk.assertSettled();
        }
    }

    @ParameterizedTest(name = "{1} to {2} workers in 3 zones, seed {0}")
    @CsvSource({"1, 6, 100", "2, 6, 40", "3, 90, 100"})
    void boundsHoldWithThreeZonesThatAreAboutEqual(long seed, int minWorkers, int maxWorkers) {
        Walk walk = new Walk(seed, minWorkers, maxWorkers, 3);
        for (int i = 0; i < STEPS; i++) {
            walk.evenStep();
            walk.assertLoads();
            walk.assertMoves();
            walk.assertSpread();
            walk.assertSettled();
        }
    }

    /** Unequal zones may need extra moves to keep partitions spread, but the load stays bounded. */
    @ParameterizedTest(name = "{1} to {2} workers in {3} zones, seed {0}")
    @CsvSource({"1, 4, 40, 2", "2, 4, 40, 3", "3, 4, 40, 4", "4, 5, 40, 5", "5, 4, 40, 10", "6, 90, 100, 3"})
    void loadsAndSpreadHoldWithUnequalZones(long seed, int minWorkers, int maxWorkers, int zones) {
        Walk walk = new Walk(seed, minWorkers, maxWorkers, zones);
        for (int i = 0; i < STEPS; i++) {
            walk.step();
            walk.assertLoads();
            walk.assertLeaders();
            walk.assertSpread();
            walk.assertSettled();
        }
    }

    private static final class Walk {

        private final Random random;
        private final int minWorkers;
        private final int maxWorkers;
        private final int zones;
        private final String name;
        private final List<Placement.Candidate> candidates;
        private int nextNumber;
        private List<PartitionPlacement> before;
        private List<PartitionPlacement> after;
        private double ideal;

        Walk(long seed, int minWorkers, int maxWorkers, int zones) {
            this.random = new Random(seed);
            this.minWorkers = minWorkers;
            this.maxWorkers = maxWorkers;
            this.zones = zones;
            this.name = "seed " + seed + ", step ";
            this.nextNumber = minWorkers + random.nextInt(maxWorkers - minWorkers + 1);
            this.candidates = new ArrayList<>(PlacementFixtures.candidates(nextNumber, zones));
            this.after = Placement.initial(PARTITIONS, candidates, REPLICAS);
        }

        void step() {
            if (isJoin()) {
                join(random.nextInt(zones));
            } else {
                leave(PlacementFixtures.any(candidates, random));
            }
        }

        /** Joins go to the smallest zone, leaves come from the largest. */
        void evenStep() {
            Comparator<Placement.Candidate> byZoneSize = Comparator.comparing(each -> sizeOf(each.zone()));
            if (isJoin()) {
                String smallest =
                        candidates.stream().min(byZoneSize).orElseThrow().zone();
                join(Integer.parseInt(smallest.substring("zone-".length())));
            } else {
                long size =
                        sizeOf(candidates.stream().max(byZoneSize).orElseThrow().zone());
                leave(PlacementFixtures.any(
                        candidates.stream()
                                .filter(each -> sizeOf(each.zone()) == size)
                                .toList(),
                        random));
            }
        }

        private boolean isJoin() {
            return candidates.size() <= minWorkers || candidates.size() < maxWorkers && random.nextBoolean();
        }

        private void join(int zone) {
            candidates.add(PlacementFixtures.candidate(nextNumber++, zone));
            ideal = PARTITIONS * (double) Math.min(REPLICAS, candidates.size()) / candidates.size();
            place();
        }

        private void leave(Placement.Candidate leaving) {
            candidates.remove(leaving);
            ideal = PlacementFixtures.load(after, leaving.number());
            place();
        }

        private void place() {
            before = after;
            after = Placement.rebalance(before, candidates, REPLICAS);
        }

        private long sizeOf(String zone) {
            return candidates.stream()
                    .map(Placement.Candidate::zone)
                    .filter(zone::equals)
                    .count();
        }

        void assertLoads() {
            int bound = PlacementFixtures.loadCap(PARTITIONS, REPLICAS, PlacementFixtures.zoneSizes(candidates));
            assertTrue(PlacementFixtures.maxLoad(after) <= bound, () -> name + nextNumber + ", loads " + describe());
            after.forEach(each -> assertEquals(REPLICAS, each.workers().size()));
        }

        void assertMoves() {
            int moves = PlacementFixtures.moves(before, after);
            assertTrue(moves <= PlacementFixtures.maxMoves(ideal), () -> name + nextNumber + ", moves " + moves);
        }

        void assertLeaders() {
            int fair = (PARTITIONS + candidates.size() - 1) / candidates.size();
            PlacementFixtures.leaderCounts(after)
                    .values()
                    .forEach(led -> assertTrue(led <= fair, () -> name + nextNumber));
        }

        void assertSpread() {
            PlacementZonesTest.assertCrowdedOnlyWhereZonesAreFull(after, candidates);
        }

        /** Rebalancing a finished placement must change nothing. */
        void assertSettled() {
            assertEquals(after, Placement.rebalance(after, candidates, REPLICAS), () -> name + nextNumber);
        }

        private String describe() {
            return PlacementFixtures.loads(after).values().stream()
                    .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                    .toString();
        }
    }
}
