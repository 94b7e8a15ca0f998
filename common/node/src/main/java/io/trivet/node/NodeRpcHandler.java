package io.trivet.node;

import io.trivet.core.planning.AdminCommand;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.transport.rpc.RpcHandler;
import io.vertx.core.Future;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Handles the requests to a node's main endpoint: the newest map, lineages, admin commands, facts and pings. */
record NodeRpcHandler(
        ClusterMapTracker maps,
        LineageSource lineages,
        LongSupplier systemMillis,
        Function<AdminCommand, Future<RpcResponse.CommandResult>> commands,
        RpcHandler doctor)
        implements RpcHandler {
    /** For the endpoint of a gateway that only sends requests. */
    static RpcHandler responsesOnly(LineageSource lineages) {
        return new RpcHandler() {
            @Override
            public Future<RpcResponse> handle(MessageBatch.Sender from, RpcRequest<?> request) {
                return Future.failedFuture("a gateway's endpoint handles no requests");
            }

            @Override
            public void onResponseBatch(MessageBatch.Sender from) {
                recordLineage(from, lineages);
            }
        };
    }

    @Override
    public Future<RpcResponse> handle(MessageBatch.Sender from, RpcRequest<?> request) {
        return switch (request) {
            case RpcRequest.GetMap _ -> Future.succeededFuture(new RpcResponse.NewestMap(maps.newest()));
            case RpcRequest.GetFacts _, RpcRequest.GetInventory _, RpcRequest.GetActivity _ ->
                doctor.handle(from, request);
            case RpcRequest.GetClock _ -> Future.succeededFuture(new RpcResponse.Clock(systemMillis.getAsLong()));
            case RpcRequest.GetLineage(UUID identity) ->
                lineages.latestLineage(identity).map(RpcResponse.Lineage::new);
            case RpcRequest.DeclareLost(UUID cluster, List<UUID> workers) -> {
                if (maps.newest().filter(map -> map.clusterId().equals(cluster)).isPresent()) {
                    lineages.markLost(workers);
                }
                yield Future.succeededFuture(new RpcResponse.Ok());
            }
            case RpcRequest.RunCommand runCommand ->
                commands.apply(runCommand.command()).map(result -> result);
            case RpcRequest.Ping _ -> Future.succeededFuture(new RpcResponse.Ok());
            default -> Future.failedFuture("the main endpoint does not handle this type of request");
        };
    }

    @Override
    public void onResponseBatch(MessageBatch.Sender from) {
        recordLineage(from, lineages);
    }

    private static void recordLineage(MessageBatch.Sender from, LineageSource lineages) {
        from.state().lineage().ifPresent(lineages::recordLineage);
    }
}
