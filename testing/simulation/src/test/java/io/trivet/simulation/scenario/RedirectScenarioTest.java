package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.E;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a row that has no quorum in its own config, because its replica change was redirected. */
class RedirectScenarioTest {
    @Test
    void aRowOnAMajorityOfTheOldVotersReachesTheNewVoters() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        cluster.worker(A).get("k");
        cluster.run(50);
        cluster.drop(ScriptedCluster.isolate(B).or(ScriptedCluster.isolate(D)));
        cluster.worker(A).put("k", "only on A and C");
        cluster.run(10);

        // The restart keeps A from proposing the row again from its memory.
        cluster.worker(A).replica().close("restarted");
        cluster.worker(A).switchOver(cluster.worker(A).startAnother());
        cluster.change(cluster.config().redirectChange(WorkerSet.of(A, B, E)), A, A, C, E);
        cluster.lead(A);
        cluster.run(2_000);
        cluster.drop(ScriptedCluster.isolate(A).or(ScriptedCluster.isolate(C)));
        cluster.change(cluster.config().completeChange(), B, B, E);
        cluster.lead(B);
        Future<OperationResponse> read = cluster.worker(B).get("k");
        cluster.run(300);

        assertEquals(Optional.of("only on A and C"), ScriptedWorker.valueOf(read));
        assertEquals(Optional.empty(), cluster.violation());
    }
}
