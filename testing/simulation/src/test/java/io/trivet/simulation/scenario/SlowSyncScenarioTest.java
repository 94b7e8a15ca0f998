package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.topology.WorkerSet;
import org.junit.jupiter.api.Test;

/** Tests a key that is overwritten while D joins, when D is slow to answer reads of that key. */
class SlowSyncScenarioTest {
    private final ScriptedCluster cluster = new ScriptedCluster();
    private int pages;

    private static boolean isPage(ScriptedCluster.Message message) {
        return message.to() == D
                && message.isRequest(ReplicaRequest.Accept.class)
                && ((ReplicaRequest.Accept) message.request()).entries().size() > 1;
    }

    @Test
    void doesNotRestartTheSync() {
        cluster.lead(A);
        for (int i = 0; i < 5; i++) {
            cluster.worker(A).put("k" + i, "v");
        }
        cluster.run(300);
        cluster.hold(SlowSyncScenarioTest::isPage);
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        cluster.worker(A).put("k3", "newer");
        cluster.run(50);

        long slowUntil = cluster.time().now() + 300;
        cluster.drop(message -> {
            pages += isPage(message) ? 1 : 0;
            return message.to() == D
                    && message.isRequest(ReplicaRequest.Read.class)
                    && cluster.time().now() < slowUntil;
        });
        cluster.release();
        assertFalse(cluster.worker(A).hasSynced());
        cluster.run(500);
        assertTrue(cluster.worker(A).hasSynced());
        assertEquals(0, pages);
    }
}
