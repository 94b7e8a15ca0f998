package io.trivet.server;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.WorkerDirectory;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.trivet.transport.rpc.RpcException;
import io.vertx.core.Future;
import java.util.Optional;

/** The way from a gateway to the workers' lanes, over the bus. */
final class RpcWorkerClient implements WorkerClient {
    /** An answer may still say that nothing was done when its operation is long over: that is worth a short wait. */
    private static final long GRACE_MILLIS = 1_000;

    private final RpcEndpoint desk;
    private final Scheduler timing;
    private final WorkerDirectory directory;
    private final long mapTimeoutMillis;

    RpcWorkerClient(RpcEndpoint desk, Scheduler timing, WorkerDirectory directory, long mapTimeoutMillis) {
        this.desk = desk;
        this.timing = timing;
        this.directory = directory;
        this.mapTimeoutMillis = mapTimeoutMillis;
    }

    @Override
    public Future<OperationResponse> send(int worker, OperationRequest send) {
        Optional<String> address = directory.laneAddress(worker, send.partition());
        if (address.isEmpty()) {
            return Future.failedFuture(
                    new WorkerClient.NeverSentException("worker " + worker + " was not heard of lately"));
        }
        long timeoutMillis = send.deadlineMillis() - timing.nowMillis() + GRACE_MILLIS;
        return desk.send(address.get(), new RpcRequest.Execute(send), timeoutMillis)
                .map(response -> ((RpcResponse.Executed) response).outcome())
                .recover(cause -> Future.failedFuture(
                        cause instanceof RpcException.NotSent notSent
                                ? new WorkerClient.NeverSentException(notSent.getMessage(), notSent.isBackpressure())
                                : cause));
    }

    @Override
    public void onTimeout(int worker) {
        directory.laneAddress(worker, 0).ifPresent(desk::suspect);
    }

    @Override
    public Future<ClusterMap> fetchNewestMap() {
        return directory
                .newestMapAddress()
                .map(address -> desk.send(address, new RpcRequest.GetMap(), mapTimeoutMillis))
                .orElseGet(() -> Future.failedFuture("nobody is known to have a map"))
                .map(response -> ((RpcResponse.NewestMap) response).map().orElseThrow());
    }
}
