package io.trivet.node;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.AddressLookup;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.trivet.transport.rpc.RpcException;
import io.vertx.core.Future;
import java.util.Optional;

/** Sends a gateway's operations to the workers' lanes by RPC. */
record RpcWorkerClient(RpcEndpoint endpoint, Scheduler scheduler, AddressLookup directory, ClusterStateView cluster)
        implements WorkerClient {
    /** Extra time after an operation's deadline. A late response can still prove that the operation was not applied. */
    private static final long GRACE_MILLIS = 1_000;

    private static final long MAP_TIMEOUT_MILLIS = 500;

    @Override
    public WorkerHealth health() {
        return directory.health();
    }

    @Override
    public LimitRegistry limits() {
        return endpoint.memory().limits();
    }

    @Override
    public Future<OperationResponse> send(int worker, OperationRequest request) {
        Optional<String> address = directory.laneAddress(worker, request.partition());
        if (address.isEmpty()) {
            return Future.failedFuture(
                    new WorkerClient.NeverSentException("worker " + worker + " has no recent heartbeat"));
        }
        long timeoutMillis = request.deadlineMillis() - scheduler.nowMillis() + GRACE_MILLIS;
        return endpoint.send(address.get(), new RpcRequest.Execute(request), timeoutMillis)
                .map(RpcResponse.Executed::response)
                .recover(cause -> Future.failedFuture(
                        cause instanceof RpcException.NotSent notSent
                                ? new WorkerClient.NeverSentException(notSent.getMessage(), notSent.limit())
                                : cause));
    }

    @Override
    public void onTimeout(int worker) {
        directory.laneAddress(worker, 0).ifPresent(endpoint::suspect);
    }

    @Override
    public boolean isUnavailable(ClusterMap map, int partition) {
        return cluster.isUnavailable(map, partition);
    }

    @Override
    public Future<ClusterMap> fetchNewestMap() {
        return directory
                .newestMapAddress()
                .map(address -> endpoint.send(address, new RpcRequest.GetMap(), MAP_TIMEOUT_MILLIS))
                .orElseGet(() -> Future.failedFuture("no live node has a cluster map"))
                .map(response -> response.map().orElseThrow());
    }
}
