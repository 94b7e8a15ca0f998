package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.E;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests recovery after A and B are lost for good: C serves alone until D and E have its rows. */
class QuorumLossScenarioTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    private Optional<String> read(int at, String key) {
        Future<OperationResponse> read = cluster.worker(at).get(key);
        cluster.run(200);
        return ScriptedWorker.valueOf(read);
    }

    private void loseAandB() {
        cluster.lead(A);
        cluster.worker(A).put("k", "old");
        cluster.run(100);
        cluster.drop(ScriptedCluster.isolate(A).or(ScriptedCluster.isolate(B)));
        cluster.change(cluster.config().recoverFrom(WorkerSet.of(C)), C, C, D, E);
        cluster.lead(C);
    }

    @Test
    void theSurvivorServesWhatItStoredAndFillsOthers() {
        loseAandB();
        assertEquals(Optional.of("old"), read(C, "k"));
        Future<OperationResponse> written = cluster.worker(C).put("k", "new");
        cluster.change(cluster.config().beginChange(WorkerSet.of(C, D, E)), C, C, D, E);
        cluster.run(2_000);
        assertTrue(ScriptedWorker.isDone(written));
        assertTrue(cluster.worker(C).hasSynced());
        cluster.change(cluster.config().completeChange(), D, C, D, E);
        cluster.drop(ScriptedCluster.isolate(A).or(ScriptedCluster.isolate(B)).or(ScriptedCluster.isolate(C)));
        cluster.lead(D);
        assertEquals(Optional.of("new"), read(D, "k"));
    }

    @Test
    void theRecoverySurvivesARestart() {
        loseAandB();
        Future<OperationResponse> written = cluster.worker(C).put("k", "new");
        cluster.run(100);
        assertTrue(ScriptedWorker.isDone(written));
        LaneReplicas other = cluster.worker(C).startAnother();
        cluster.worker(C).switchOver(other);
        cluster.lead(C);
        assertEquals(Optional.of("new"), read(C, "k"));
    }

    /** Each read waits for the lost quorum, so the leader never becomes idle enough to renew its ballot. */
    @Test
    void steadyReadsDoNotKeepASurvivingLeaderInItsOldConfig() {
        cluster.lead(C);
        cluster.worker(C).put("k", "old");
        cluster.run(100);
        cluster.drop(ScriptedCluster.isolate(A).or(ScriptedCluster.isolate(B)));
        assertEquals(Optional.empty(), read(C, "k"));

        cluster.change(cluster.config().recoverFrom(WorkerSet.of(C)), C, C, D, E);

        assertTrue(IntStream.range(0, 100).anyMatch(attempt -> read(C, "k").equals(Optional.of("old"))));
    }
}
