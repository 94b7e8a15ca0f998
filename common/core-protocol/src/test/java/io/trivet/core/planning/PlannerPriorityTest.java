package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the order of moves, the limit on concurrent moves, and the final placement. */
class PlannerPriorityTest {

    /**
     * Partition 0 has a surplus replica and 1 has a draining worker. Partitions 2 and 3 lack one replica, 4 lacks two.
     */
    private static final List<String> CONFIGS = List.of("0:BCDE", "0:BCF", "0:ABC", "0:BC", "0:B");

    @Test
    void partitionsWithTheFewestReplicasMoveFirst() {
        ClusterMap map = PlannerFixtures.map(6, "0:BCD", CONFIGS.toArray(String[]::new));
        map = PlannerFixtures.with(map, WorkerInfo.State.DRAINING, PlannerFixtures.set("F"));

        assertEquals(List.of(4, 2, 3, 1, 0), order(map, PlannerFixtures.lost(map, "A"), 3));
    }

    private static List<Integer> order(ClusterMap map, ClusterHealth health, int replicas) {
        List<Integer> order = new ArrayList<>();
        ClusterMap current = map;
        for (int maxMoves = 1; maxMoves <= map.partitions().size(); maxMoves++) {
            ClusterMap next = new Planner(new Planner.Settings(replicas, maxMoves))
                    .nextMap(current, health)
                    .orElseThrow();
            for (int partition = 0; partition < map.partitions().size(); partition++) {
                if (next.config(partition).isJoint() && !order.contains(partition)) {
                    order.add(partition);
                }
            }
            assertEquals(maxMoves, order.size());
            current = next;
        }
        return order;
    }

    @Test
    void aCompletedMoveFreesItsSlotInTheSameMap() {
        ClusterMap map =
                PlannerFixtures.map(4, "0:ABC", Collections.nCopies(8, "0:ABC").toArray(String[]::new));
        Planner planner = new Planner(new Planner.Settings(3, 2));
        ClusterHealth health = PlannerFixtures.lost(map, "C");
        ClusterMap first = planner.nextMap(map, health).orElseThrow();
        ClusterMap second =
                planner.nextMap(first, PlannerFixtures.synced(first, health)).orElseThrow();

        assertEquals(2, MapTransitionChecker.moving(first));
        assertEquals(2, MapTransitionChecker.moving(second));
        assertEquals("2:ABD", PlannerFixtures.text(second.config(0)));
        assertEquals("2:ABD", PlannerFixtures.text(second.config(1)));
    }

    @Test
    void aLowerLimitAbortsNoMoves() {
        ClusterMap map = PlannerFixtures.map(4, "0:ABC", "1:ABC>ABD", "1:ABC>ABD", "0:ABC");

        ClusterMap next = new Planner(new Planner.Settings(3, 1))
                .nextMap(map, PlannerFixtures.lost(map, "C"))
                .orElse(map);

        assertEquals("[1:ABC>ABD, 1:ABC>ABD, 0:ABC]", configs(next));
    }

    /** Partition 0 has only C and the joining replica left, so its change cannot proceed. */
    @Test
    void aMoveWithoutAQuorumDoesNotBlockOthers() {
        ClusterMap map = PlannerFixtures.map(7, "0:CDE", "1:ABC>ABD", "0:ACD");

        ClusterMap next = new Planner(new Planner.Settings(3, 1))
                .nextMap(map, PlannerFixtures.lost(map, "AB"))
                .orElse(map);

        assertEquals("1:ABC>ABD", PlannerFixtures.text(next.config(0)));
        assertTrue(next.config(1).isJoint());
    }

    @Test
    void aNewWorkerGetsItsFairLoadAndNothingElseMoves() {
        ClusterMap grown = PlannerFixtures.placed(4, 1, 60, 3).withWorker(PlannerFixtures.worker(4, "z0"));
        ClusterMap settled =
                PlannerFixtures.settled(new Planner(new Planner.Settings(3, 4)), grown, PlannerFixtures.allUp(grown));

        assertEquals(36, held(settled, 4));
        assertEquals(36, moved(grown, settled));
    }

    @Test
    void aDrainedWorkerHoldsNothingInTheEnd() {
        ClusterMap map = PlannerFixtures.with(
                PlannerFixtures.placed(6, 3, 60, 3), WorkerInfo.State.DRAINING, PlannerFixtures.set("B"));
        ClusterMap settled =
                PlannerFixtures.settled(new Planner(new Planner.Settings(3, 4)), map, PlannerFixtures.allUp(map));

        assertEquals(0, held(settled, 1));
        assertTrue(!settled.mapVoters().isReplica(1), "the drained worker is still a map voter");
        ClusterMap removed = AdminCommandPlanner.apply(new AdminCommand.Remove(1), settled, PlannerFixtures.allUp(map));
        assertEquals(WorkerInfo.State.REMOVED, removed.worker(1).orElseThrow().state());
    }

    @Test
    void followsTheReplicationFactorUpAndDown() {
        ClusterMap map = PlannerFixtures.placed(7, 1, 28, 3);
        ClusterHealth health = PlannerFixtures.allUp(map);
        ClusterMap five = PlannerFixtures.settled(new Planner(new Planner.Settings(5, 4)), map, health);
        ClusterMap again = PlannerFixtures.settled(new Planner(new Planner.Settings(3, 4)), five, health);

        assertEquals(5, five.replicationFactor());
        five.partitions().forEach(each -> assertEquals(5, each.config().voters().size()));
        assertEquals(3, again.replicationFactor());
        again.partitions()
                .forEach(each -> assertEquals(3, each.config().voters().size()));
    }

    @Test
    void theNumberOfReplicasIsRecordedEvenIfNothingCanBeDone() {
        ClusterMap map = PlannerFixtures.map(3, "0:ABC", "0:ABC");
        ClusterHealth allSuspect = new ClusterHealth(WorkerSet.empty(), WorkerSet.empty(), WorkerSet.empty(), Map.of());

        assertEquals(
                Optional.of(5),
                new Planner(new Planner.Settings(5, 4)).nextMap(map, allSuspect).map(ClusterMap::replicationFactor));
    }

    @Test
    void isDeterministic() {
        ClusterMap map = PlannerFixtures.placed(12, 3, 128, 3);
        Planner planner = new Planner(new Planner.Settings(3, 16));

        assertEquals(
                planner.nextMap(map, PlannerFixtures.lost(map, "DE")),
                planner.nextMap(map, PlannerFixtures.lost(map, "DE")));
    }

    private static String configs(ClusterMap map) {
        return map.partitions().stream()
                .map(each -> PlannerFixtures.text(each.config()))
                .toList()
                .toString();
    }

    private static long held(ClusterMap map, int worker) {
        return map.partitions().stream()
                .filter(each -> each.config().isReplica(worker))
                .count();
    }

    private static int moved(ClusterMap from, ClusterMap to) {
        int moved = 0;
        for (int partition = 0; partition < from.partitions().size(); partition++) {
            moved += to.config(partition)
                    .voters()
                    .minus(from.config(partition).voters())
                    .size();
        }
        return moved;
    }
}
