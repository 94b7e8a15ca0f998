package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks on random histories that every planner step is legal and that the cluster reaches its target placement. */
class PlannerRandomWalkIT {

    private static final int STEPS = 160;

    @ParameterizedTest(name = "seed {0}: {1} workers in {2} zones, {3} partitions, {4} at once")
    @CsvSource({
        "1, 4, 1, 32, 4",
        "2, 5, 1, 64, 8",
        "3, 6, 3, 64, 8",
        "4, 9, 3, 128, 16",
        "5, 12, 4, 64, 1",
        "6, 30, 3, 128, 100",
        "7, 5, 5, 16, 3",
        "8, 3, 1, 16, 2",
        "9, 3, 3, 32, 32",
        "10, 20, 2, 64, 8"
    })
    void everyStepIsLegalAndThePlannerConverges(long seed, int workers, int zones, int partitions, int maxMoves) {
        PlannerRandomWalk walk =
                new PlannerRandomWalk(seed, PlannerFixtures.placed(workers, zones, partitions, 3), zones, maxMoves);
        for (int i = 0; i < STEPS; i++) {
            walk.step();
            if (i % 40 == 39) {
                walk.settle();
                assertInPlace(walk.map(), walk.health());
                assertEquals(walk.map(), walk.mapFromDiffs());
            }
        }
    }

    private static void assertInPlace(ClusterMap map, ClusterHealth health) {
        WorkerSet eligible = WorkerSet.of(map.workers().stream()
                .filter(worker -> worker.state() == WorkerInfo.State.ACTIVE)
                .mapToInt(WorkerInfo::number)
                .filter(health.up()::contains)
                .toArray());
        WorkerSet mapVoters = map.mapVoters().voters();
        boolean few = eligible.size() < 3;
        assertTrue(!map.mapVoters().isJoint() && (few || mapVoters.size() == 3), "map voters: " + map.mapVoters());
        assertTrue(few || eligible.containsAll(mapVoters), "dead map voters: " + mapVoters);
        int[] load = new int[map.nextWorkerNumber()];
        int[] led = new int[map.nextWorkerNumber()];
        map.partitions().forEach(each -> {
            WorkerSet voters = each.config().voters();
            assertTrue(!each.config().isJoint(), "a change that never ended: " + each);
            if (eligible.size() >= map.replicationFactor()) {
                assertEquals(map.replicationFactor(), voters.size(), "wrong replica count: " + each);
                assertTrue(eligible.containsAll(voters), "a voter is down or draining: " + each + ", up " + eligible);
            }
            voters.stream().forEach(worker -> load[worker]++);
            led[each.preferredLeader()]++;
        });
        if (eligible.size() >= map.replicationFactor()) {
            List<Placement.Candidate> candidates = PlannerFixtures.candidates(map.workers()).stream()
                    .filter(each -> eligible.contains(each.number()))
                    .toList();
            int maxLoad = PlacementFixtures.loadCap(
                    map.partitions().size(), map.replicationFactor(), PlacementFixtures.zoneSizes(candidates));
            int maxLed = (map.partitions().size() + eligible.size() - 1) / eligible.size();
            eligible.stream().forEach(worker -> {
                assertTrue(load[worker] <= maxLoad, "w" + worker + " holds " + load[worker] + " of " + maxLoad);
                assertTrue(led[worker] <= maxLed, "w" + worker + " leads " + led[worker] + " of " + maxLed);
            });
        }
    }
}
