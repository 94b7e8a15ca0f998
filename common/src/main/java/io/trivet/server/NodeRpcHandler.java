package io.trivet.server;

import io.trivet.membership.ClusterMapTracker;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.transport.rpc.RpcHandler;
import io.vertx.core.Future;

/** What any process is asked or told: the newest map, what was seen of somebody's database, an operator's order. */
final class NodeRpcHandler implements RpcHandler {
    private final ClusterMapTracker maps;
    private final LineageSource lineages;
    private final AdminCommandHandler commandHandler;

    NodeRpcHandler(ClusterMapTracker maps, LineageSource lineages, AdminCommandHandler commandHandler) {
        this.maps = maps;
        this.lineages = lineages;
        this.commandHandler = commandHandler;
    }

    @Override
    public Future<RpcResponse> handle(MessageBatch.Sender from, RpcRequest question) {
        if (question instanceof RpcRequest.GetMap) {
            return Future.succeededFuture(new RpcResponse.NewestMap(maps.newest()));
        } else if (question instanceof RpcRequest.GetLineage testify) {
            return lineages.latestLineage(testify.identity()).map(RpcResponse.Lineage::new);
        } else if (question instanceof RpcRequest.DeclareLost givenUp) {
            if (maps.newest()
                    .filter(map -> map.clusterId().equals(givenUp.cluster()))
                    .isPresent()) {
                lineages.markLost(givenUp.workers());
            }
            return Future.succeededFuture(new RpcResponse.Ok());
        } else if (question instanceof RpcRequest.RunCommand carryOut) {
            return commandHandler.execute(carryOut.command()).map(ordered -> ordered);
        } else if (question instanceof RpcRequest.Ping) {
            return Future.succeededFuture(new RpcResponse.Ok());
        }
        return Future.failedFuture("this desk cannot answer that");
    }

    @Override
    public void onResponseBatch(MessageBatch.Sender from) {
        from.state().lineage().ifPresent(lineages::recordLineage);
    }
}
