package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;

import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;

/** The {@link Scenario}s in which a write must get the right reply. */
final class WriteScenarios {
    private WriteScenarios() {}

    /**
     * A put of a text and an increment form one batch, which reaches only A. B takes over without that text, so the
     * increment must not have been declined.
     */
    static Optional<String> declineInUnchosenBatch() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.drop(message -> message.isRequest(ReplicaRequest.Accept.class));
        cluster.worker(A).put("k", "text");
        Future<OperationResponse> increment = cluster.worker(A).execute(0, "k", new Operation.Action.Increment(1));
        cluster.run(20);
        cluster.drop(ScriptedCluster.isolate(A));
        return DamageScenarios.expectRead(cluster, B, "absent")
                .or(() -> ScriptedWorker.isDone(increment)
                        ? Optional.of("an increment was declined because of a value that never existed")
                        : Optional.empty());
    }

    /** A key is written, deleted, purged and written again. A delayed retry of the first write must have no effect. */
    static Optional<String> retryAfterPurge() {
        ScriptedCluster cluster = new ScriptedCluster(DamageScenarios.RARE_MAINTENANCE);
        cluster.lead(A);
        OperationId id = OperationId.of(SimWallClock.START + cluster.time().now(), 0, 0);
        Operation.Action put = new Operation.Action.Put(Bytes.utf8("old"), "", Operation.Action.NO_TTL);
        Operation write =
                new Operation(id, Bytes.utf8("k"), put, Precondition.NONE, 0, 0, OperationId.NONE, Author.UNKNOWN);
        OperationRequest request = new OperationRequest(0, write, true, false, Long.MAX_VALUE, 0);
        cluster.worker(A).replica().execute(request);
        cluster.worker(A).execute(0, "k", new Operation.Action.Delete());
        cluster.run(cluster.settings().times().retention().purgeGraceMillis() * 3 / 2);
        cluster.leadAndPut(A, "k", "new");
        cluster.worker(A).replica().execute(request);
        cluster.run(50);
        return DamageScenarios.expectRead(cluster, A, "new");
    }

    /** Wrong clocks have left the watermark a day ahead. All later tombstones have such ids, and must still go. */
    static Optional<String> purgeUnderFutureWatermark() {
        ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(5_000));
        cluster.lead(A);
        long dayAhead = SimWallClock.START + Duration.ofDays(1).toMillis();
        PartitionMetadata ahead =
                new PartitionMetadata(OperationId.of(dayAhead, 0, 0), 0, RowStamp.NONE, 0, Bytes.EMPTY, Bytes.EMPTY, 0);
        cluster.worker(A).leader().cache().updateMetadata(before -> ahead);
        cluster.run(50);
        cluster.worker(A).putWithIdAt(dayAhead + 1, "k");
        cluster.worker(A).deleteWithIdAt(dayAhead + 2, "k");
        cluster.run(50);
        if (cluster.worker(A).storedRow("k").filter(Row::isTombstone).isEmpty()) {
            throw new IllegalStateException("the script has not deleted its key");
        }
        cluster.run(3 * cluster.settings().times().retention().purgeGraceMillis());
        return cluster.worker(A).storedRow("k").map(tombstone -> "a tombstone was never purged");
    }
}
