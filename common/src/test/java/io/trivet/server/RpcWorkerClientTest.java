package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcException;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RpcWorkerClientTest {
    private final RpcClientFixture gate = new RpcClientFixture();
    private final RpcWorkerClient workers = new RpcWorkerClient(gate.desk, gate.here.scheduler(), gate.directory, 500);

    private Future<OperationResponse> perform(int worker, long millisLeft) {
        Operation read = new Operation(
                OperationId.NONE,
                Bytes.utf8("key"),
                new Operation.Action.Get(),
                Precondition.NONE,
                0,
                1,
                OperationId.NONE);
        return workers.send(
                worker,
                new OperationRequest(
                        0, read, false, false, gate.here.scheduler().nowMillis() + millisLeft, 1));
    }

    @Test
    void toWhomNobodyKnowsTheWayNothingWasSent() {
        assertInstanceOf(
                WorkerClient.NeverSentException.class, perform(9, 1_000).cause());
    }

    @Test
    void withoutASessionNothingWasSent() {
        gate.here.leave();
        Future<OperationResponse> performed = perform(1, 1_000);
        gate.street.advance(10);
        assertInstanceOf(WorkerClient.NeverSentException.class, performed.cause());
    }

    @Test
    void anOperationWhoseTimeIsOverIsNotSent() {
        assertInstanceOf(WorkerClient.NeverSentException.class, perform(1, 0).cause());
    }

    @Test
    void silenceLeavesTheOutcomeOpenAndLastsALittleBeyondTheDeadline() {
        gate.workers.get(1).freeze(60_000);
        Future<OperationResponse> performed = perform(1, 1_000);
        gate.street.advance(1_900);
        assertFalse(performed.isComplete());
        gate.street.advance(200);
        assertInstanceOf(RpcException.NoResponse.class, performed.cause());
    }

    @Test
    void theNewestMapComesFromWhoSaysThatItHasIt() {
        gate.workers
                .get(2)
                .openEndpoint(
                        "desk",
                        (from, question) -> Future.succeededFuture(new RpcResponse.NewestMap(Optional.of(gate.map))));
        gate.street.advance(2_001);
        gate.here.nodeList().onHeartbeat(MembershipSamples.worker(gate.workers.get(2), 2, 1, 9, Map.of()));
        Future<ClusterMap> map = workers.fetchNewestMap();
        gate.street.advance(10);
        assertEquals(gate.map, map.result());
    }
}
