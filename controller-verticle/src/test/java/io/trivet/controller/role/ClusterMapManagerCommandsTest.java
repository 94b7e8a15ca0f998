package io.trivet.controller.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.controller.role.ControllerFixture.TestController;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo.State;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.trivet.transport.message.RpcResponse.CommandResult.Status;
import io.vertx.core.Promise;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Controller c1 is active. Workers w1 to w4 have the numbers 0 to 3, and the first three are the map voters. */
final class ClusterMapManagerCommandsTest {
    private static final long FOREVER_MILLIS = 100_000_000;

    private final ControllerFixture fixture = new ControllerFixture();
    private final TestController controller = fixture.addController("c1");

    ClusterMapManagerCommandsTest() {
        fixture.addWorkers(1, 4);
        fixture.advance(3_000);
    }

    private CommandResult execute(TestController to, AdminCommand command) {
        Promise<CommandResult> result = Promise.promise();
        to.node.scheduler().deliver(() -> to.mapManager.execute(command).onComplete(result));
        fixture.advance(15_000);
        assertTrue(result.future().succeeded(), "every command completes with a result");
        return result.future().result();
    }

    private State state(int worker) {
        return controller.map().worker(worker).orElseThrow().state();
    }

    private void freeze(int worker) {
        fixture.workers.get(worker).node.freeze(FOREVER_MILLIS);
    }

    @Test
    void aCommandChangesTheMapAndReturnsItsVersion() {
        long before = controller.map().version();
        CommandResult result = execute(controller, new AdminCommand.Drain(3));
        assertEquals(Status.DONE, result.status());
        assertTrue(result.mapVersion() > before);
        assertEquals(State.DRAINING, state(3));
        assertEquals(
                Status.DONE, execute(controller, new AdminCommand.Undrain(3)).status());
        assertEquals(State.ACTIVE, state(3));
    }

    @Test
    void aControllerExitsIfTheChosenMapIsTooNew() {
        int later = Release.OWN.highest() + 1;
        TestController upgraded = fixture.addController("c2", new Release("next", Release.OWN.highest(), later));
        controller.node.freeze(25_000);
        fixture.advance(10_000);
        // A command stores the controller's own map if that is newer than the chosen one.
        upgraded.maps.offer(
                upgraded.map().nextVersion().raiseClusterVersion(later).build());
        assertEquals(Status.DONE, execute(upgraded, new AdminCommand.Drain(3)).status());

        upgraded.node.freeze(FOREVER_MILLIS);
        fixture.advance(15_000);

        assertTrue(controller.exits.toString().contains("an upgrade was finalized"), controller.exits::toString);
    }

    @Test
    void repeatingACommandChangesOnlyTheVersion() {
        CommandResult once = execute(controller, new AdminCommand.Drain(3));
        ClusterMap before = controller.map();
        assertEquals(
                once.status(), execute(controller, new AdminCommand.Drain(3)).status());
        assertEquals(before.nextVersion().build(), controller.map());
    }

    private AdminCommand asOfNow(AdminCommand.Ordered command) {
        return new AdminCommand.Conditional(command, controller.map().version());
    }

    @Test
    void aDelayedAttemptDoesNotUndoALaterCommandEvenAtTheNextController() {
        AdminCommand drain = asOfNow(new AdminCommand.Drain(3));
        assertEquals(Status.DONE, execute(controller, drain).status());
        assertEquals(
                Status.DONE,
                execute(controller, asOfNow(new AdminCommand.Undrain(3))).status());
        CommandResult late = execute(controller, drain);
        assertEquals(Status.OUTDATED, late.status());
        assertEquals(controller.map().version(), late.mapVersion());

        TestController other = fixture.addController("c2");
        fixture.advance(2_000);
        controller.node.freeze(FOREVER_MILLIS);
        fixture.advance(5_000);
        assertEquals(Status.OUTDATED, execute(other, drain).status());
        assertEquals(State.ACTIVE, other.map().worker(3).orElseThrow().state());
    }

    @Test
    void aCommandWithoutAnEffectStillOutdatesEarlierCommands() {
        AdminCommand drain = asOfNow(new AdminCommand.Drain(3));
        assertEquals(
                Status.DONE, execute(controller, new AdminCommand.Undrain(3)).status());
        assertEquals(Status.OUTDATED, execute(controller, drain).status());
        assertEquals(State.ACTIVE, state(3));
    }

    @Test
    void movingPartitionsOutdateNoCommand() {
        long drained = execute(controller, new AdminCommand.Drain(0)).mapVersion();
        assertTrue(controller.map().version() > drained + 1);
        AdminCommand.Ordered undrain = new AdminCommand.Undrain(0);
        assertEquals(
                Status.OUTDATED,
                execute(controller, new AdminCommand.Conditional(undrain, drained - 1))
                        .status());
        assertEquals(
                Status.DONE,
                execute(controller, new AdminCommand.Conditional(undrain, drained))
                        .status());
    }

    @Test
    void aVersionFromTheFutureDoesNotBypassTheOrder() {
        AdminCommand drain = new AdminCommand.Conditional(new AdminCommand.Drain(3), Long.MAX_VALUE);
        assertEquals(Status.OUTDATED, execute(controller, drain).status());
    }

    @Test
    void anUnsafeCommandIsRefusedWithAReason() {
        assertEquals(Status.DONE, execute(controller, new AdminCommand.Drain(3)).status());
        CommandResult result = execute(controller, new AdminCommand.Drain(2));
        assertEquals(Status.REFUSED, result.status());
        assertTrue(result.reason().contains("w3"), result.reason());
        assertEquals(State.ACTIVE, state(2));
    }

    @Test
    void aStandbyAcceptsNoCommands() {
        TestController other = fixture.addController("c2");
        fixture.advance(2_000);
        assertEquals(
                Status.NOT_STARTED, execute(other, new AdminCommand.Drain(3)).status());
        assertEquals(State.ACTIVE, state(3));
    }

    @Test
    void aLostMapVoterIsReplaced() {
        freeze(1);
        fixture.advance(ControllerFixture.REPLACE_AFTER);
        assertEquals(WorkerSet.of(0, 1, 2), controller.map().mapVoters().voters());
        fixture.advance(20_000);
        assertEquals(WorkerSet.of(0, 2, 3), controller.map().mapVoters().voters());
        assertFalse(controller.map().mapVoters().isJoint());
    }

    @Test
    void rebalanceReplacesADownMapVoterAtOnce() {
        freeze(1);
        fixture.advance(7_000);
        assertEquals(
                Status.DONE, execute(controller, new AdminCommand.Rebalance()).status());
        assertEquals(WorkerSet.of(0, 2, 3), controller.map().mapVoters().voters());
    }

    @Test
    void aDrainedMapVoterIsReplacedAndTheNextControllerContinues() {
        assertEquals(Status.DONE, execute(controller, new AdminCommand.Drain(0)).status());
        assertEquals(WorkerSet.of(1, 2, 3), controller.map().mapVoters().voters());
        TestController other = fixture.addController("c2");
        fixture.advance(2_000);
        controller.node.freeze(FOREVER_MILLIS);
        fixture.advance(5_000);
        assertEquals(Status.DONE, execute(other, new AdminCommand.Undrain(0)).status());
        assertEquals(State.ACTIVE, other.map().worker(0).orElseThrow().state());
    }

    @Test
    void onlyRecoveryChangesTheMapWithoutAQuorum() {
        long before = controller.map().version();
        freeze(0);
        freeze(1);
        fixture.advance(30_000);
        assertEquals(before, controller.map().version(), "the map cannot change without a quorum");
        assertEquals(
                Status.DONE,
                execute(controller, new AdminCommand.Recover(WorkerSet.of(0, 1)))
                        .status());
        assertFalse(controller.map().mapVoters().replicas().intersects(WorkerSet.of(0, 1)));
        assertEquals(State.REMOVED, state(0));
        assertTrue(controller.map().recoveredInVersion() > before, "the map records the recovery");
        assertEquals(
                Status.DONE, execute(controller, new AdminCommand.Rebalance()).status());
    }

    @Test
    void recoverySelectsNewMapVotersIfAllAreLost() {
        fixture.addWorkers(5, 7);
        fixture.advance(10_000);
        freeze(0);
        freeze(1);
        freeze(2);
        fixture.advance(10_000);
        assertEquals(
                Status.DONE,
                execute(controller, new AdminCommand.Recover(WorkerSet.of(0, 1, 2)))
                        .status());
        assertEquals(WorkerSet.of(3, 4, 5), controller.map().mapVoters().voters());
        assertEquals(Status.DONE, execute(controller, new AdminCommand.Drain(3)).status());
        assertEquals(State.DRAINING, state(3));
    }

    @Test
    void recoveryWaitsForASilentSurvivor() {
        long before = controller.map().version();
        freeze(0);
        freeze(1);
        fixture.workers.get(2).node.freeze(40_000);
        fixture.advance(10_000);
        CommandResult result = execute(controller, new AdminCommand.Recover(WorkerSet.of(0, 1)));
        assertEquals(Status.NOT_STARTED, result.status());
        assertTrue(result.reason().contains("start the others"), result.reason());
        assertEquals(before, controller.map().version());
        fixture.advance(20_000);
        assertEquals(
                Status.DONE,
                execute(controller, new AdminCommand.Recover(WorkerSet.of(0, 1)))
                        .status());
        assertTrue(controller.map().mapVoters().isReplica(2));
    }

    @Test
    void recoveryFirstUnblocksStartingSurvivors() {
        freeze(0);
        freeze(1);
        InMemoryMapVoter restarted = fixture.workers.get(2).blockInLineageCheck();
        fixture.advance(10_000);
        assertEquals(
                Status.NOT_STARTED,
                execute(controller, new AdminCommand.Recover(WorkerSet.of(0, 1)))
                        .status());
        assertEquals(List.of(MembershipSamples.identity(1), MembershipSamples.identity(2)), restarted.declaredLost);
        assertEquals(
                Status.DONE,
                execute(controller, new AdminCommand.Recover(WorkerSet.of(0, 1)))
                        .status());
        assertTrue(controller.map().mapVoters().isReplica(2));
    }

    @Test
    void recoveryDoesNotWaitForWorkersWithLostDatabases() {
        fixture.workers.get(0).failDatabase();
        fixture.workers.get(1).failDatabase();
        fixture.advance(10_000);
        assertEquals(
                Status.DONE,
                execute(controller, new AdminCommand.Recover(WorkerSet.of(0, 1)))
                        .status());
    }

    @Test
    void aRefusedRecoveryUnblocksNoWorker() {
        freeze(0);
        freeze(1);
        InMemoryMapVoter restarted = fixture.workers.get(2).blockInLineageCheck();
        fixture.advance(10_000);
        assertEquals(
                Status.REFUSED,
                execute(controller, new AdminCommand.Recover(WorkerSet.of(0, 1, 3)))
                        .status());
        assertEquals(List.of(), restarted.declaredLost);
    }

    @Test
    void recoveryRefusesToDeclareALiveWorkerLost() {
        freeze(0);
        freeze(1);
        fixture.advance(10_000);
        CommandResult result = execute(controller, new AdminCommand.Recover(WorkerSet.of(0, 1, 2)));
        assertEquals(Status.REFUSED, result.status());
        assertTrue(result.reason().contains("w3"), result.reason());
        assertEquals(0, controller.map().recoveredInVersion());
    }
}
