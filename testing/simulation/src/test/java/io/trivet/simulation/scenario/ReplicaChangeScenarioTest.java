package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.WorkerSet;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the messages sent when leader A is lost for good, B becomes leader and D replaces A. */
class ReplicaChangeScenarioTest {
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Set<Integer> compared = new TreeSet<>();
    private final Set<Integer> filled = new TreeSet<>();

    @BeforeEach
    void keysAreWrittenAndAIsLost() {
        cluster.lead(A);
        for (int i = 0; i < 20; i++) {
            cluster.worker(A).put("k" + i, "v");
        }
        cluster.run(300);
        cluster.drop(message -> {
            if (message.isRequest(ReplicaRequest.ListKeys.class)
                    && !cluster.worker(B).hasSynced()) {
                compared.add(message.to());
            }
            if (message.isRequest(ReplicaRequest.Accept.class)) {
                filled.add(message.to());
            }
            return ScriptedCluster.isolate(A).test(message);
        });
        cluster.change(cluster.config().beginChange(WorkerSet.of(B, C, D)), B, B, C, D);
    }

    /** A sync that waited forever for such a key would keep all other syncs of its lane waiting. */
    @Test
    void aKeyFailsToLoadOnceTheLeadershipHasEnded() {
        Leader leader = cluster.worker(B).leader();
        leader.leadership().resign("the test says so");

        assertTrue(leader.cache().load(Bytes.utf8("k0")).failed());
    }

    @Test
    void antiEntropySkipsTheJoiningReplica() {
        assertTrue(cluster.worker(B).hasSynced());
        assertTrue(compared.contains(C));
        assertFalse(compared.contains(D));
    }

    @Test
    void rowsAreSentOnlyToTheJoiningReplica() {
        assertTrue(cluster.worker(B).hasSynced());
        assertEquals(Set.of(D), filled);
    }
}
