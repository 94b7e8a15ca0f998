package io.trivet.server;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.ChangeSource;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.membership.WorkerDirectory;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import java.util.Optional;

/** The way from those who watch here to the lanes that lead, over the bus. */
final class RpcChangeSource implements ChangeSource {
    private final RpcEndpoint desk;
    private final ClusterInfo cluster;
    private final WorkerDirectory directory;

    RpcChangeSource(RpcEndpoint desk, ClusterInfo cluster, WorkerDirectory directory) {
        this.desk = desk;
        this.cluster = cluster;
        this.directory = directory;
    }

    @Override
    public Optional<ClusterMap> map() {
        return cluster.map();
    }

    @Override
    public Optional<String> leaderAddress(int partition) {
        int leader = cluster.leader(partition)
                .orElseGet(
                        () -> cluster.map().orElseThrow().assignment(partition).preferredLeader());
        return directory.laneAddress(leader, partition);
    }

    @Override
    public Future<ChangeBatch> poll(String address, ChangePoll poll, long limitMillis) {
        return desk.send(address, new RpcRequest.PollChanges(poll), limitMillis)
                .map(response -> ((RpcResponse.PolledChanges) response).changes());
    }
}
