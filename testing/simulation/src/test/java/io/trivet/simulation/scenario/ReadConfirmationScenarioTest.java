package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that leader A confirms a read with as few voters as possible, until one of B and C is slow. */
class ReadConfirmationScenarioTest {
    /** The long interval keeps maintenance requests out of this test. */
    private final ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(60_000));

    private final List<Integer> asked = new ArrayList<>();
    private int silent = -1;

    @BeforeEach
    void aKeyIsWritten() {
        cluster.lead(A);
        cluster.worker(A).put("k", "v");
        cluster.run(50);
        cluster.drop(message -> {
            if (message.isRequest(ReplicaRequest.Confirm.class)) {
                asked.add(message.to());
            }
            return message.to() == silent;
        });
    }

    @Test
    void oneOtherVoterIsEnough() {
        assertRead(10);

        assertEquals(List.of(B), asked);
    }

    @Test
    void aSilentVoterIsSkipped() {
        silent = B;
        assertRead(20);
        assertTrue(asked.contains(C));

        asked.clear();
        assertRead(5);
        assertEquals(List.of(C), asked);
    }

    @Test
    void aSkippedVoterIsRetriedLater() {
        silent = B;
        assertRead(20);
        silent = -1;
        cluster.run(2_000);

        asked.clear();
        assertRead(10);
        assertEquals(List.of(B), asked);
    }

    private void assertRead(long within) {
        Future<OperationResponse> read = cluster.worker(A).get("k");
        cluster.run(within);
        assertEquals(Optional.of("v"), ScriptedWorker.valueOf(read));
    }
}
