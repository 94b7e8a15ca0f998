package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.simulation.world.SimWallClock;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

/** Tests the id time that a leader reports, which gateways follow. */
class NewestIdScenarioTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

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

    private long now() {
        return SimWallClock.START + cluster.time().now();
    }
}
