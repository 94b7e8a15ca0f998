package io.trivet.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.controller.ControllerFixture.TestController;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.WorkerInfo.State;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.trivet.transport.message.RpcResponse.CommandResult.Status;
import io.vertx.core.Promise;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Controller c1 keeps the map of workers w1 to w4, numbered from 0, of which the first three are its electors. */
final class ClusterMapManagerCommandsTest {
    private static final long FOR_GOOD = 100_000_000;

    private final ControllerFixture town = new ControllerFixture();
    private final TestController only = town.addController("c1");

    ClusterMapManagerCommandsTest() {
        town.addWorkers(1, 4);
        town.advance(3_000);
    }

    private CommandResult give(TestController to, AdminCommand order) {
        Promise<CommandResult> ordered = Promise.promise();
        to.at.scheduler().deliver(() -> to.keeper.execute(order).onComplete(ordered));
        town.advance(15_000);
        assertTrue(ordered.future().succeeded(), "orders never fail, and end");
        return ordered.future().result();
    }

    private State state(int worker) {
        return only.map().worker(worker).orElseThrow().state();
    }

    private void freeze(int worker) {
        town.workers.get(worker).at.freeze(FOR_GOOD);
    }

    @Test
    void whatIsOrderedIsInTheMapThatIsNamed() {
        long before = only.map().version();
        CommandResult ordered = give(only, new AdminCommand.Drain(3));
        assertEquals(Status.DONE, ordered.status());
        assertTrue(ordered.mapVersion() > before);
        assertEquals(State.DRAINING, state(3));
        assertEquals(Status.DONE, give(only, new AdminCommand.Undrain(3)).status());
        assertEquals(State.ACTIVE, state(3));
    }

    @Test
    void givenTwiceItDoesNothingMore() {
        CommandResult once = give(only, new AdminCommand.Drain(3));
        long version = only.map().version();
        assertEquals(once.status(), give(only, new AdminCommand.Drain(3)).status());
        assertEquals(version, only.map().version());
    }

    @Test
    void whatMustNotBeDoneIsRefusedWithASentence() {
        assertEquals(Status.DONE, give(only, new AdminCommand.Drain(3)).status());
        CommandResult ordered = give(only, new AdminCommand.Drain(2));
        assertEquals(Status.REFUSED, ordered.status());
        assertTrue(ordered.reason().contains("w3"), ordered.reason());
        assertEquals(State.ACTIVE, state(2));
    }

    @Test
    void aControllerThatDoesNotKeepTheMapTakesNothing() {
        TestController other = town.addController("c2");
        town.advance(2_000);
        assertEquals(Status.NOT_STARTED, give(other, new AdminCommand.Drain(3)).status());
        assertEquals(State.ACTIVE, state(3));
    }

    @Test
    void anElectorThatIsLostIsReplaced() {
        freeze(1);
        town.advance(ControllerFixture.REPLACE_AFTER);
        assertEquals(WorkerSet.of(0, 1, 2), only.map().mapVoters().voters());
        town.advance(20_000);
        assertEquals(WorkerSet.of(0, 2, 3), only.map().mapVoters().voters());
        assertFalse(only.map().mapVoters().isJoint());
    }

    @Test
    void anOperatorNeedNotWaitForThat() {
        freeze(1);
        town.advance(7_000);
        assertEquals(Status.DONE, give(only, new AdminCommand.Rebalance()).status());
        assertEquals(WorkerSet.of(0, 2, 3), only.map().mapVoters().voters());
    }

    @Test
    void anElectorThatIsDrainedIsReplacedAndAnotherControllerGoesOnFromThere() {
        assertEquals(Status.DONE, give(only, new AdminCommand.Drain(0)).status());
        assertEquals(WorkerSet.of(1, 2, 3), only.map().mapVoters().voters());
        TestController other = town.addController("c2");
        town.advance(2_000);
        only.at.freeze(FOR_GOOD);
        town.advance(5_000);
        assertEquals(Status.DONE, give(other, new AdminCommand.Undrain(0)).status());
        assertEquals(State.ACTIVE, other.map().worker(0).orElseThrow().state());
    }

    @Test
    void whenTheElectorsHaveNoQuorumOnlyTheLastResortHelps() {
        long before = only.map().version();
        freeze(0);
        freeze(1);
        town.advance(30_000);
        assertEquals(before, only.map().version(), "nobody can change it");
        assertEquals(
                Status.DONE,
                give(only, new AdminCommand.Recover(WorkerSet.of(0, 1))).status());
        assertFalse(only.map().mapVoters().replicas().intersects(WorkerSet.of(0, 1)));
        assertEquals(State.REMOVED, state(0));
        assertTrue(only.map().recoveredInVersion() > before, "and the map says so");
        assertEquals(Status.DONE, give(only, new AdminCommand.Rebalance()).status());
    }

    @Test
    void theLastResortFindsOtherElectorsWhenAllAreLost() {
        town.addWorkers(5, 7);
        town.advance(10_000);
        freeze(0);
        freeze(1);
        freeze(2);
        town.advance(10_000);
        assertEquals(
                Status.DONE,
                give(only, new AdminCommand.Recover(WorkerSet.of(0, 1, 2))).status());
        assertEquals(WorkerSet.of(3, 4, 5), only.map().mapVoters().voters());
        assertEquals(Status.DONE, give(only, new AdminCommand.Drain(3)).status());
        assertEquals(State.DRAINING, state(3));
    }

    @Test
    void theLastResortWaitsForASurvivorThatIsSilent() {
        long before = only.map().version();
        freeze(0);
        freeze(1);
        town.workers.get(2).at.freeze(40_000);
        town.advance(10_000);
        CommandResult ordered = give(only, new AdminCommand.Recover(WorkerSet.of(0, 1)));
        assertEquals(Status.NOT_STARTED, ordered.status());
        assertTrue(ordered.reason().contains("start the others"), ordered.reason());
        assertEquals(before, only.map().version());
        town.advance(20_000);
        assertEquals(
                Status.DONE,
                give(only, new AdminCommand.Recover(WorkerSet.of(0, 1))).status());
        assertTrue(only.map().mapVoters().isReplica(2));
    }

    @Test
    void theLastResortHasSurvivorsThatWaitForTheLostGoOnFirst() {
        freeze(0);
        freeze(1);
        InMemoryMapVoter restarted = town.workers.get(2).notAdmitted();
        town.advance(10_000);
        assertEquals(
                Status.NOT_STARTED,
                give(only, new AdminCommand.Recover(WorkerSet.of(0, 1))).status());
        assertEquals(List.of(MembershipSamples.identity(1), MembershipSamples.identity(2)), restarted.excused);
        assertEquals(
                Status.DONE,
                give(only, new AdminCommand.Recover(WorkerSet.of(0, 1))).status());
        assertTrue(only.map().mapVoters().isReplica(2));
    }

    @Test
    void theLastResortDoesNotWaitForTheProcessesOfLostDatabases() {
        town.workers.get(0).losesItsDatabase();
        town.workers.get(1).losesItsDatabase();
        town.advance(10_000);
        assertEquals(
                Status.DONE,
                give(only, new AdminCommand.Recover(WorkerSet.of(0, 1))).status());
    }

    @Test
    void aRefusedOrderTellsNobodyToGoOn() {
        freeze(0);
        freeze(1);
        InMemoryMapVoter restarted = town.workers.get(2).notAdmitted();
        town.advance(10_000);
        assertEquals(
                Status.REFUSED,
                give(only, new AdminCommand.Recover(WorkerSet.of(0, 1, 3))).status());
        assertEquals(List.of(), restarted.excused);
    }

    @Test
    void theLastResortIsRefusedForOneThatIsUp() {
        freeze(0);
        freeze(1);
        town.advance(10_000);
        CommandResult ordered = give(only, new AdminCommand.Recover(WorkerSet.of(0, 1, 2)));
        assertEquals(Status.REFUSED, ordered.status());
        assertTrue(ordered.reason().contains("w3"), ordered.reason());
        assertEquals(0, only.map().recoveredInVersion());
    }
}
