package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.replica.ThreeReplicas.P;
import static io.trivet.core.consensus.replica.ThreeReplicas.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

class RememberedIdsTest {
    private static final int MOST = ConsensusSettings.DEFAULT.limits().recentIds();
    private static final int WAITING = 1;
    private static final int ANSWERED = 2;

    private final ThreeReplicas stage = new ThreeReplicas();

    /** Writes through a gateway that has answered all its earlier operations. */
    private OperationOutcome put(int gateway, long id) {
        Operation.Action put = new Operation.Action.Put(Bytes.utf8("v" + id), "", Operation.Action.NO_TTL);
        Operation operation = new Operation(
                ConsensusFixtures.id(id),
                Bytes.utf8("k"),
                put,
                Precondition.NONE,
                0,
                gateway,
                ConsensusFixtures.id(id));
        Future<OperationResponse> performed =
                stage.replica().execute(new OperationRequest(P, operation, false, false, Long.MAX_VALUE, 1));
        stage.scheduler.advance(10);
        return performed.result().outcome();
    }

    @Test
    void thoseThatTheirGatewaySaysAreAnsweredGoFirst() {
        stage.open(SELF);
        OperationOutcome first = put(WAITING, 1);
        for (int id = 2; id <= 2 * MOST; id++) {
            put(ANSWERED, id);
        }
        assertEquals(first, put(WAITING, 1), "the oldest of all, but somebody may still ask for it");
    }
}
