package io.trivet.controller.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.controller.role.ControllerFixture.TestController;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller changes the map voters, and crashes before its maps have reached any other node. */
final class UnsavedMapTest {
    private final ControllerFixture fixture = new ControllerFixture();
    private TestController first;

    @BeforeEach
    void bootstrap() {
        first = fixture.addController("c1");
        fixture.addWorkers(1, 3);
        fixture.advance(3_000);
        fixture.addWorkers(4, 4);
        fixture.advance(10_000);
    }

    @Test
    void theStartOfAChangeIsLost() {
        loseMapsFromEpoch(1);
        assertAnotherControllerContinues();
    }

    @Test
    void theCompletionIsLost() {
        loseMapsFromEpoch(2);
        assertEquals(WorkerSet.of(1, 2, 3), first.map().mapVoters().voters());
        assertAnotherControllerContinues();
    }

    @Test
    void anAbortIsLost() {
        first.maps.onNewer(map -> {
            if (map.mapVoters().isJoint()) {
                fixture.workers.get(3).failDatabase();
            }
        });
        loseMapsFromEpoch(2);
        assertEquals(PartitionConfig.of(2, WorkerSet.of(0, 1, 2)), first.map().mapVoters());
        assertAnotherControllerContinues();
    }

    private void loseMapsFromEpoch(int epoch) {
        first.maps.onNewer(map -> first.losesMaps = map.mapVoters().epoch() >= epoch);
        first.mapManager.execute(new AdminCommand.Drain(0));
        fixture.advance(2 * ControllerFixture.REPLACE_AFTER);
        assertTrue(first.losesMaps);
    }

    private void assertAnotherControllerContinues() {
        first.node.freeze(600_000);
        fixture.controllers.remove(first);
        TestController next = fixture.addController("c2");
        fixture.workers.forEach(worker -> worker.maps.newest().ifPresent(next.maps::offer));
        assertTrue(next.map().version() < first.map().version());
        fixture.advance(30_000);
        assertTrue(next.mapManager.isLeading());
        assertTrue(next.map().version() >= first.map().version());
    }
}
