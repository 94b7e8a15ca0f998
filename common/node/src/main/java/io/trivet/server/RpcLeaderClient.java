package io.trivet.server;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.backup.BackupTransport;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.ChangeSource;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.membership.AddressLookup;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import java.util.Optional;

/** Calls the partitions' leaders by RPC, on behalf of this node's watchers and backups. */
final class RpcLeaderClient implements ChangeSource, BackupTransport {
    private final RpcEndpoint endpoint;
    private final ClusterInfo cluster;
    private final AddressLookup directory;

    RpcLeaderClient(RpcEndpoint endpoint, ClusterInfo cluster, AddressLookup directory) {
        this.endpoint = endpoint;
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
    public Future<ChangeBatch> poll(String address, ChangePoll poll, long timeoutMillis) {
        return endpoint.send(address, new RpcRequest.PollChanges(poll), timeoutMillis)
                .map(response -> ((RpcResponse.PolledChanges) response).changes());
    }

    @Override
    public Future<BackupResponse> send(BackupRequest request, long timeoutMillis) {
        return map().flatMap(known -> leaderAddress(request.partition()))
                .map(address -> endpoint.send(address, new RpcRequest.Backup(request), timeoutMillis)
                        .onFailure(cause -> endpoint.suspect(address))
                        .map(response -> ((RpcResponse.BackupPart) response).response()))
                .orElseGet(() -> Future.failedFuture("the leader's address is unknown"));
    }
}
