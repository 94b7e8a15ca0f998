package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** Tests that an id from the future affects no other key. */
class NewestIdScenarioTest {
    private final ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(5_000));

    @Test
    void anIdThatIsAheadIsReportedOnlyForItsOwnKey() {
        cluster.lead(A);
        long ahead = now() + 59_000;
        cluster.worker(A).putWithIdAt(ahead, "k");
        cluster.run(50);

        long now = now();
        Future<OperationResponse> sameKey = cluster.worker(A).putWithIdAt(now, "k");
        Future<OperationResponse> otherKey = cluster.worker(A).putWithIdAt(now, "other");
        cluster.run(50);

        assertEquals(ahead, sameKey.result().newestIdMillis());
        assertEquals(now, otherKey.result().newestIdMillis());
    }

    @Test
    void aTombstoneIsPurgedOnlyAfterTheTimeOfItsNewestId() {
        cluster.lead(A);
        long grace = cluster.settings().times().retention().purgeGraceMillis();
        long start = now();
        cluster.worker(A).put("k", "v");
        cluster.worker(A).deleteWithIdAt(start + 2 * grace, "k");

        cluster.run(grace * 3 / 2);
        Future<OperationResponse> correctId = cluster.worker(A).put("new", "v");
        cluster.run(grace * 3 / 2);
        Future<OperationResponse> beforeThePurgedId = cluster.worker(A).putWithIdAt(start + grace, "newer");
        cluster.run(50);

        assertTrue(ScriptedWorker.isDone(correctId));
        assertInstanceOf(
                OperationOutcome.Rejected.class, beforeThePurgedId.result().outcome());
    }

    private long now() {
        return SimWallClock.START + cluster.time().now();
    }
}
