package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Operation;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShortLeadershipTest {
    /** An unanswered operation would never release its memory reservation. */
    @Test
    void answersAllWaitingOperationsIfTheFirstOneEndsTheLeadership() {
        ThreeReplicas stage = new ThreeReplicas();
        stage.open(ThreeReplicas.SELF);
        stage.othersAreSilent = true;
        Future<OperationResponse> first = stage.execute("a", 1, new Operation.Action.Get(), false);
        Future<OperationResponse> second = stage.execute("b", 2, new Operation.Action.Get(), false);
        stage.replicas.get(3).tryToLead(ThreeReplicas.P);
        stage.othersAreSilent = false;
        List.copyOf(stage.pendingResponses)
                .forEach(promise -> promise.complete(new ReplicaResponse.Promised(Ballot.NONE)));
        stage.scheduler.advance(60_000);
        assertTrue(first.isComplete() && second.isComplete());
    }
}
