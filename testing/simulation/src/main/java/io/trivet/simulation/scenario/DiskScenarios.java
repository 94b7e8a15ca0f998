package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Schedules for full disks. */
final class DiskScenarios {
    private DiskScenarios() {}

    /** B replaces A and applies a write. Then the disks fill, and the client's retries reach both leaders. */
    static Optional<String> retryOnFullDisks() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.leadAndPut(A, "k", "old");
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.lead(B);
        OperationId id = OperationId.of(SimWallClock.START + cluster.time().now(), 0, 0);
        Operation.Action put = new Operation.Action.Put(Bytes.utf8("x".repeat(5_000)), "", Operation.Action.NO_TTL);
        Operation write =
                new Operation(id, Bytes.utf8("k"), put, Precondition.NONE, 0, 0, OperationId.NONE, Author.UNKNOWN);
        OperationRequest request = new OperationRequest(0, write, true, false, Long.MAX_VALUE, 0);
        cluster.worker(B).replica().execute(request);
        cluster.run(50);

        for (int leader : List.of(A, B)) {
            cluster.worker(leader).seeFullDisks();
            Future<OperationResponse> retry = cluster.worker(leader).replica().execute(request);
            cluster.run(50);
            if (retry.succeeded() && retry.result().outcome().equals(OperationOutcome.Rejected.DISK_FULL)) {
                return Optional.of("the retry of an applied write was refused because of full disks");
            }
        }
        return Optional.empty();
    }
}
