package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.vertx.core.Future;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how many other replicas read a key that the leader loads. */
class SlowDiskLoadTest {
    private final ThreeReplicas cluster = new ThreeReplicas();

    @ParameterizedTest
    @CsvSource({"true, true, 2", "true, false, 1", "false, true, 1"})
    void onlyAWriteOnASlowDiskWarmsTheThirdReplica(boolean slow, boolean writes, int asked) {
        cluster.readsAreSlow = slow;
        cluster.open(ThreeReplicas.SELF);
        cluster.scheduler.advance(1_000);
        cluster.sent.clear();

        Operation.Action put = new Operation.Action.Put(Bytes.utf8("v"), "text/plain", Operation.Action.NO_TTL);
        Future<OperationResponse> response = cluster.execute("k", 1, writes ? put : new Operation.Action.Get(), false);
        cluster.scheduler.advance(0);

        assertTrue(response.succeeded());
        assertEquals(
                asked,
                cluster.sent.stream()
                        .filter(ReplicaRequest.ReadStamp.class::isInstance)
                        .count());
    }
}
