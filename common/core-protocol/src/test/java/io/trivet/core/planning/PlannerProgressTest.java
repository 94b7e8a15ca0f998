package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlannerProgressTest {

    private static final Planner PLANNER = new Planner(new Planner.Settings(3, 4));

    @Test
    void isDoneAtTheTargetPlacement() {
        ClusterMap map = PlannerFixtures.placed(5, 1, 20, 3);

        assertEquals(RebalanceProgress.DONE, PlannerFixtures.progress(PLANNER, map, PlannerFixtures.allUp(map)));
    }

    @Test
    void countsMovingAndWaitingPartitionsAsRemaining() {
        ClusterMap map = PlannerFixtures.map(4, "0:ABC", "1:ABC>ABD", "0:ABC", "0:ABD");
        ClusterMap draining = PlannerFixtures.with(map, WorkerInfo.State.DRAINING, PlannerFixtures.set("C"));
        RebalanceProgress progress = PlannerFixtures.progress(PLANNER, draining, PlannerFixtures.allUp(map));

        assertEquals(new RebalanceProgress(1, 1, 0, 0), progress);
        assertEquals(2, progress.remaining());
    }

    @Test
    void replicasOnDownWorkersCountAsMissing() {
        ClusterMap map = PlannerFixtures.map(5, "0:ABC", "0:ABC", "0:CDE", "0:ABD", "1:ABD>ABE");
        ClusterHealth health =
                new ClusterHealth(PlannerFixtures.set("ADE"), PlannerFixtures.set("BC"), WorkerSet.empty(), Map.of());

        assertEquals(new RebalanceProgress(1, 0, 4, 1), PlannerFixtures.progress(PLANNER, map, health));
    }

    @Test
    void replicasOnSuspectWorkersStillCount() {
        ClusterMap map = PlannerFixtures.map(3, "0:ABC", "0:ABC");
        ClusterHealth allSuspect = new ClusterHealth(WorkerSet.empty(), WorkerSet.empty(), WorkerSet.empty(), Map.of());

        assertEquals(RebalanceProgress.DONE, PlannerFixtures.progress(PLANNER, map, allSuspect));
    }

    @Test
    void aLostReplicaWithoutADestinationIsNotWaiting() {
        ClusterMap map = PlannerFixtures.map(3, "0:ABC", "0:ABC");

        assertEquals(
                new RebalanceProgress(0, 0, 1, 0),
                PlannerFixtures.progress(PLANNER, map, PlannerFixtures.lost(map, "C")));
    }

    /** Otherwise a drain that cannot proceed would look finished. */
    @Test
    void aDrainingReplicaWithoutADestinationIsWaiting() {
        ClusterMap map = PlannerFixtures.with(
                PlannerFixtures.map(4, "0:ABC", "0:BCD"), WorkerInfo.State.DRAINING, PlannerFixtures.set("D"));

        assertEquals(
                new RebalanceProgress(0, 1, 0, 0),
                PlannerFixtures.progress(PLANNER, map, PlannerFixtures.lost(map, "A")));
    }
}
