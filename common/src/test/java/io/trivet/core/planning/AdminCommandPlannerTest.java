package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdminCommandPlannerTest {

    private final ClusterMap map = PlannerFixtures.map(5, "0:ABC", "0:ABC", "0:BCD", "3:ACD>CDE");
    private final ClusterHealth calm = PlannerFixtures.allUp(map);

    @Test
    void aDrainedWorkerIsTakenBack() {
        ClusterMap drained = AdminCommandPlanner.apply(new AdminCommand.Drain(0), map, calm);
        assertEquals(WorkerInfo.State.DRAINING, state(drained, 0));
        assertSame(drained, AdminCommandPlanner.apply(new AdminCommand.Drain(0), drained, calm));

        ClusterMap back = AdminCommandPlanner.apply(new AdminCommand.Undrain(0), drained, calm);
        assertEquals(WorkerInfo.State.ACTIVE, state(back, 0));
        assertSame(back, AdminCommandPlanner.apply(new AdminCommand.Undrain(0), back, calm));
    }

    @Test
    void asManyWorkersStayAsThereAreToBeCopies() {
        ClusterMap drained = AdminCommandPlanner.apply(
                new AdminCommand.Drain(1),
                PlannerFixtures.with(map, WorkerInfo.State.DRAINING, PlannerFixtures.set("A")),
                calm);
        assertEquals(WorkerInfo.State.DRAINING, state(drained, 1));

        assertEquals(
                "Without w2 there would be 2 workers for 3 copies of each key: add a worker first, or make REPLICAS"
                        + " smaller.",
                refusal(new AdminCommand.Drain(2), drained, calm));
    }

    @Test
    void whoIsLostDoesNotCountAsStaying() {
        assertEquals(
                "Without w2 there would be 2 workers for 3 copies of each key: add a worker first, or make REPLICAS"
                        + " smaller.",
                refusal(new AdminCommand.Drain(2), map, PlannerFixtures.lost(map, "AB")));

        ClusterMap drained = AdminCommandPlanner.apply(new AdminCommand.Drain(2), map, situation("CDE", "AB"));
        assertEquals(WorkerInfo.State.DRAINING, state(drained, 2), "who is only down comes back");
    }

    @Test
    void nothingIsOrderedOfAWorkerThatIsNotThere() {
        assertEquals("There is no worker with the number 9.", refusal(new AdminCommand.Drain(9), map, calm));
        assertEquals("There is no worker with the number 9.", refusal(new AdminCommand.Undrain(9), map, calm));
        assertEquals("There is no worker with the number 9.", refusal(new AdminCommand.Remove(9), map, calm));
        assertEquals(
                "There is no worker with the number 9.", refusal(new AdminCommand.Recover(WorkerSet.of(9)), map, calm));
    }

    @Test
    void aRemovedWorkerStaysRemoved() {
        ClusterMap removed = PlannerFixtures.with(map, WorkerInfo.State.REMOVED, PlannerFixtures.set("E"));

        assertSame(removed, AdminCommandPlanner.apply(new AdminCommand.Remove(4), removed, calm));
        assertEquals(
                "w4 was removed for good: it can only come back as a new worker.",
                refusal(new AdminCommand.Undrain(4), removed, calm));
        assertEquals(
                "w4 was removed for good: it can only come back as a new worker.",
                refusal(new AdminCommand.Drain(4), removed, calm));
    }

    @Test
    void whoHoldsSomethingIsNotRemovedUnlessItIsDown() {
        assertEquals(
                "w2 is up and still holds 3 partitions: drain it first.",
                refusal(new AdminCommand.Remove(2), map, calm));
        assertEquals(
                "w4 is up and still holds 1 partition: drain it first.",
                refusal(new AdminCommand.Remove(4), map, calm));
        assertEquals(
                "w2 was heard a moment ago and still holds 3 partitions: drain it first.",
                refusal(new AdminCommand.Remove(2), map, situation("ABDE", "")));
        ClusterMap draining = PlannerFixtures.with(map, WorkerInfo.State.DRAINING, PlannerFixtures.set("C"));
        assertEquals(
                "w2 is up and still holds 3 partitions: wait until it is drained.",
                refusal(new AdminCommand.Remove(2), draining, calm));

        assertEquals(
                WorkerInfo.State.REMOVED,
                state(AdminCommandPlanner.apply(new AdminCommand.Remove(2), map, situation("ABDE", "C")), 2));
    }

    @Test
    void whoKeepsTheMapIsNotRemovedUnlessItIsDown() {
        ClusterMap elector = PlannerFixtures.map(5, "0:ABE", "0:ABC");

        assertEquals(
                "w4 is up and is still one of those who keep the map: drain it first.",
                refusal(new AdminCommand.Remove(4), elector, calm));
        assertEquals(
                WorkerInfo.State.REMOVED,
                state(AdminCommandPlanner.apply(new AdminCommand.Remove(3), elector, calm), 3));
    }

    @Test
    void whoIsTheLastOfAMajorityIsNotRemoved() {
        ClusterMap torn = PlannerFixtures.with(map, WorkerInfo.State.REMOVED, PlannerFixtures.set("A"));
        assertEquals(
                "2 partitions could never be served again without w2: bring it back with its own database or, if it is"
                        + " lost for good, recover.",
                refusal(new AdminCommand.Remove(2), torn, situation("BDE", "AC")));
        assertEquals(
                "The map could never be changed again without w1: bring it back with its own database or, if it is lost"
                        + " for good, recover.",
                refusal(
                        new AdminCommand.Remove(1),
                        PlannerFixtures.with(
                                PlannerFixtures.map(5, "0:ABC", "0:BDE"),
                                WorkerInfo.State.REMOVED,
                                PlannerFixtures.set("A")),
                        situation("CDE", "AB")));
        ClusterHealth down = situation("ABC", "DE");
        ClusterMap without = AdminCommandPlanner.apply(new AdminCommand.Remove(4), torn, down);
        assertEquals(WorkerInfo.State.REMOVED, state(without, 4), "it is no voter anywhere");
    }

    @Test
    void rebalancingChangesNothingByItself() {
        assertSame(map, AdminCommandPlanner.apply(new AdminCommand.Rebalance(), map, calm));
    }

    @Test
    void aRefusalIsOneSentence() {
        assertTrue(refusal(new AdminCommand.Remove(2), map, calm).endsWith("."));
    }

    private static ClusterHealth situation(String up, String down) {
        return new ClusterHealth(PlannerFixtures.set(up), PlannerFixtures.set(down), WorkerSet.empty(), Map.of());
    }

    private static String refusal(AdminCommand order, ClusterMap map, ClusterHealth situation) {
        return assertThrows(AdminCommand.RefusedException.class, () -> AdminCommandPlanner.apply(order, map, situation))
                .getMessage();
    }

    private static WorkerInfo.State state(ClusterMap map, int worker) {
        return map.worker(worker).orElseThrow().state();
    }
}
