package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.StoredUsers;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.FixedValues;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdminCommandPlannerTest {

    private final ClusterMap map = PlannerFixtures.map(5, "0:ABC", "0:ABC", "0:BCD", "3:ACD>CDE");
    private final ClusterHealth allUp = PlannerFixtures.allUp(map);

    @Test
    void undrainReversesDrain() {
        ClusterMap drained = AdminCommandPlanner.apply(new AdminCommand.Drain(0), map, allUp);
        assertEquals(WorkerInfo.State.DRAINING, state(drained, 0));
        assertSame(drained, AdminCommandPlanner.apply(new AdminCommand.Drain(0), drained, allUp));

        ClusterMap back = AdminCommandPlanner.apply(new AdminCommand.Undrain(0), drained, allUp);
        assertEquals(WorkerInfo.State.ACTIVE, state(back, 0));
        assertSame(back, AdminCommandPlanner.apply(new AdminCommand.Undrain(0), back, allUp));
    }

    @Test
    void drainMustLeaveAWorkerForEachReplica() {
        ClusterMap drained = AdminCommandPlanner.apply(
                new AdminCommand.Drain(1),
                PlannerFixtures.with(map, WorkerInfo.State.DRAINING, PlannerFixtures.set("A")),
                allUp);
        assertEquals(WorkerInfo.State.DRAINING, state(drained, 1));

        assertEquals(
                "Cannot drain w2: that would leave 2 active workers, but each partition needs 3 replicas."
                        + " Nothing was changed. Add a worker first, or lower REPLICAS.",
                refusal(new AdminCommand.Drain(2), drained, allUp));
    }

    @Test
    void drainDoesNotCountOnLostWorkers() {
        assertEquals(
                "Cannot drain w2: that would leave 2 active workers, but each partition needs 3 replicas."
                        + " Nothing was changed. Add a worker first, or lower REPLICAS.",
                refusal(new AdminCommand.Drain(2), map, PlannerFixtures.lost(map, "AB")));

        ClusterMap drained = AdminCommandPlanner.apply(new AdminCommand.Drain(2), map, health("CDE", "AB"));
        assertEquals(WorkerInfo.State.DRAINING, state(drained, 2), "workers that are down but not lost still count");
    }

    @Test
    void refusesUnknownWorkers() {
        String expected = "Worker number 9 does not exist. Nothing was changed. GET /v1/workers lists the workers.";
        assertEquals(expected, refusal(new AdminCommand.Drain(9), map, allUp));
        assertEquals(expected, refusal(new AdminCommand.Undrain(9), map, allUp));
        assertEquals(expected, refusal(new AdminCommand.Remove(9), map, allUp));
        assertEquals(expected, refusal(new AdminCommand.Recover(WorkerSet.of(9)), map, allUp));
    }

    @Test
    void aRemovedWorkerStaysRemoved() {
        ClusterMap removed = PlannerFixtures.with(map, WorkerInfo.State.REMOVED, PlannerFixtures.set("E"));

        assertSame(removed, AdminCommandPlanner.apply(new AdminCommand.Remove(4), removed, allUp));
        String reason = "it was removed permanently. Nothing was changed."
                + " To use it again, start it with an empty database, so that it joins as a new worker.";
        assertEquals("Cannot undrain w4: " + reason, refusal(new AdminCommand.Undrain(4), removed, allUp));
        assertEquals("Cannot drain w4: " + reason, refusal(new AdminCommand.Drain(4), removed, allUp));
    }

    @Test
    void removesAWorkerWithReplicasOnlyIfItIsDown() {
        assertEquals(
                "Cannot remove w2: it is up and still holds 3 replicas. Nothing was changed. Drain it first.",
                refusal(new AdminCommand.Remove(2), map, allUp));
        assertEquals(
                "Cannot remove w4: it is up and still holds 1 replica. Nothing was changed. Drain it first.",
                refusal(new AdminCommand.Remove(4), map, allUp));
        assertEquals(
                "Cannot remove w2: it may be up and still holds 3 replicas. Nothing was changed. Drain it first.",
                refusal(new AdminCommand.Remove(2), map, health("ABDE", "")));
        ClusterMap draining = PlannerFixtures.with(map, WorkerInfo.State.DRAINING, PlannerFixtures.set("C"));
        assertEquals(
                "Cannot remove w2: it is up and still holds 3 replicas."
                        + " Nothing was changed. Wait until it is drained.",
                refusal(new AdminCommand.Remove(2), draining, allUp));

        assertEquals(
                WorkerInfo.State.REMOVED,
                state(AdminCommandPlanner.apply(new AdminCommand.Remove(2), map, health("ABDE", "C")), 2));
    }

    @Test
    void removesAMapVoterOnlyIfItIsDown() {
        ClusterMap withMapVoter = PlannerFixtures.map(5, "0:ABE", "0:ABC");

        assertEquals(
                "Cannot remove w4: it is up and is still a map voter. Nothing was changed. Drain it first.",
                refusal(new AdminCommand.Remove(4), withMapVoter, allUp));
        assertEquals(
                WorkerInfo.State.REMOVED,
                state(AdminCommandPlanner.apply(new AdminCommand.Remove(3), withMapVoter, allUp), 3));
    }

    @Test
    void refusesToRemoveAWorkerThatAQuorumNeeds() {
        ClusterMap oneRemoved = PlannerFixtures.with(map, WorkerInfo.State.REMOVED, PlannerFixtures.set("A"));
        String remedy = " Nothing was changed. Start the workers that are down."
                + " If their databases are lost, use 'trivet recover', which can lose data.";
        assertEquals(
                "Cannot remove w2: 2 partitions would have no quorum among the workers that are up." + remedy,
                refusal(new AdminCommand.Remove(2), oneRemoved, health("BDE", "AC")));
        assertEquals(
                "Cannot remove w1: the cluster map would have no quorum among the workers that are up." + remedy,
                refusal(
                        new AdminCommand.Remove(1),
                        PlannerFixtures.with(
                                PlannerFixtures.map(5, "0:ABC", "0:BDE"),
                                WorkerInfo.State.REMOVED,
                                PlannerFixtures.set("A")),
                        health("CDE", "AB")));
        assertTrue(refusal(new AdminCommand.Remove(2), map, health("BDE", "AC")).endsWith(remedy), "w0 may be lost");
        ClusterHealth down = health("ABC", "DE");
        ClusterMap without = AdminCommandPlanner.apply(new AdminCommand.Remove(4), oneRemoved, down);
        assertEquals(WorkerInfo.State.REMOVED, state(without, 4), "w4 is not a voter of any partition");
    }

    @Test
    void rebalancingChangesNothingByItself() {
        assertSame(map, AdminCommandPlanner.apply(new AdminCommand.Rebalance(), map, allUp));
    }

    @Test
    void aRefusalEndsWithAFullStop() {
        assertTrue(refusal(new AdminCommand.Remove(2), map, allUp).endsWith("."));
    }

    private static ClusterHealth health(String up, String down) {
        return new ClusterHealth(PlannerFixtures.set(up), PlannerFixtures.set(down), WorkerSet.empty(), Map.of());
    }

    private static String refusal(AdminCommand command, ClusterMap map, ClusterHealth health) {
        return assertThrows(AdminCommand.RefusedException.class, () -> AdminCommandPlanner.apply(command, map, health))
                .getMessage();
    }

    private static WorkerInfo.State state(ClusterMap map, int worker) {
        return map.worker(worker).orElseThrow().state();
    }

    @Test
    void usersChangeOnlyFromTheVersionThatTheSenderHasSeen() {
        ClusterMap first = FixedValues.FIRST_MAP;
        AdminCommand command = new AdminCommand.SetUsers(0, Bytes.utf8("a"));
        ClusterMap second = AdminCommandPlanner.apply(command, first, null);
        assertEquals(new StoredUsers(second.version(), Bytes.utf8("a")), second.users());
        assertSame(second, AdminCommandPlanner.apply(command, second, null), "a retry");

        ClusterMap third =
                AdminCommandPlanner.apply(new AdminCommand.SetUsers(second.version(), Bytes.utf8("b")), second, null);
        assertThrows(AdminCommand.OutdatedException.class, () -> AdminCommandPlanner.apply(command, third, null));
    }
}
