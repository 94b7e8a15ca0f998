package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.topology.WorkerSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests which replicas leader A compares its rows with, while C is unreachable and after C returns. */
class AntiEntropyScenarioTest {
    private static final Cooldown NEVER_AGAIN = new Cooldown(Integer.MAX_VALUE, Long.MAX_VALUE);

    private final Set<Integer> compared = new TreeSet<>();

    private void isolateC(ScriptedCluster cluster, boolean isolated) {
        compared.clear();
        cluster.drop(message -> {
            if (message.isRequest(ReplicaRequest.Digest.class)
                    || message.isRequest(ReplicaRequest.ListKeys.class)
                    || message.isRequest(ReplicaRequest.CheckRange.class)) {
                compared.add(message.to());
            }
            return isolated && ScriptedCluster.isolate(C).test(message);
        });
    }

    @Test
    void anUnreachableReplicaDoesNotBlockOtherComparisons() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        isolateC(cluster, true);
        cluster.worker(A).put("k", "v");
        cluster.run(500);

        isolateC(cluster, true);
        cluster.run(2_000);
        assertEquals(Set.of(B), compared, "no comparison is wasted on C");
    }

    /** A was elected while C was unreachable, so A does not know which writes C missed before. */
    @Test
    void aReturningReplicaIsComparedAtOnce() {
        ScriptedCluster cluster = new ScriptedCluster(
                new Maintenance(ScriptedCluster.MAINTENANCE_PAUSE_MILLIS, 0, NEVER_AGAIN, NEVER_AGAIN));
        isolateC(cluster, true);
        cluster.lead(A);
        cluster.run(5_000);

        isolateC(cluster, true);
        cluster.run(5_000);
        assertFalse(compared.contains(B));

        isolateC(cluster, false);
        cluster.run(1_000);
        assertTrue(compared.contains(C));
    }

    /** Only C lists the first keys as unsettled, so each comparison names them again, although they are equal. */
    @Test
    void aComparisonEndsAlthoughTheReplicaCanSendOnlyOneRowAtATime() {
        ScriptedCluster cluster = new ScriptedCluster(
                new Maintenance(ScriptedCluster.MAINTENANCE_PAUSE_MILLIS, 0, NEVER_AGAIN, NEVER_AGAIN));
        cluster.leadAndPut(A, "settled", "v");
        cluster.run(1_000);
        int keys = 20;
        cluster.drop(message -> message.to() == C
                && message.request() instanceof ReplicaRequest.Settle settle
                && settle.position() >= keys);
        for (int i = 0; i < keys; i++) {
            cluster.worker(A).put("k" + i, "v");
        }
        cluster.run(5_000);
        isolateC(cluster, true);
        cluster.leadAndPut(A, "missed", "v");
        cluster.worker(A).restart();
        cluster.lead(A);

        dropSimultaneousRowsOfC(cluster);
        cluster.run(10_000);
        assertTrue(cluster.worker(C).storedRow("missed").isPresent());
    }

    /** Lets one row pass in each millisecond. A dropped row stays lost, because real leaders resend reads too late. */
    private static void dropSimultaneousRowsOfC(ScriptedCluster cluster) {
        Set<Long> busyMillis = new TreeSet<>();
        Set<ReplicaRequest<?>> lost = Collections.newSetFromMap(new IdentityHashMap<>());
        cluster.drop(message -> {
            boolean hasRows = message.from() == C && message.isResponse(ReplicaResponse.Rows.class);
            if (hasRows && !busyMillis.add(cluster.time().now())) {
                lost.add(message.request());
            }
            return hasRows && lost.contains(message.request());
        });
    }

    /** C's late answer removes the missed write, so no repair is left that could end the state. */
    @Test
    void aReplicaThatHasAnsweredLateDoesNotStayBehind() {
        ScriptedCluster cluster = new ScriptedCluster(new Maintenance(1_000, 0, NEVER_AGAIN, NEVER_AGAIN));
        cluster.lead(A);
        cluster.run(5_000);
        cluster.hold(message -> message.to() == C && message.isRequest(ReplicaRequest.Accept.class));
        cluster.worker(C).markAsDown();
        cluster.worker(A).put("k", "v");
        cluster.run(5_000);
        assertTrue(cluster.worker(A).leader().replicasBehind().contains(C));
        cluster.worker(C).markAsUp();
        cluster.release();
        cluster.run(5_000);
        assertTrue(cluster.worker(A).leader().replicasBehind().isEmpty());
    }

    /** A probes C under the old config. The probe fails, and the next pass must start without the usual pause. */
    @Test
    void aReplicaChangeDoesNotWaitForTheRunningPass() {
        ScriptedCluster cluster = new ScriptedCluster(new Maintenance(10_000, 0, NEVER_AGAIN, NEVER_AGAIN));
        cluster.lead(A);
        cluster.worker(A).put("k", "v");
        cluster.run(100);
        Set<Integer> probed = new TreeSet<>();
        Set<Integer> filled = new TreeSet<>();
        cluster.drop(message -> {
            if (message.isRequest(ReplicaRequest.Confirm.class)) {
                probed.add(message.to());
            }
            if (message.isRequest(ReplicaRequest.Accept.class)) {
                filled.add(message.to());
            }
            return ScriptedCluster.isolate(C).test(message);
        });
        for (int waited = 0; !probed.contains(C) && waited < 120_000; waited += 10) {
            cluster.run(10);
        }
        assertTrue(probed.contains(C));

        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, D);
        cluster.run(300);
        assertTrue(filled.contains(D));
    }
}
