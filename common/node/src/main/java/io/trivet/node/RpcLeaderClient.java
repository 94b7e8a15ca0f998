package io.trivet.node;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.backup.BackupTransport;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.link.LinkRequest;
import io.trivet.core.link.LinkRequestClient;
import io.trivet.core.link.PullPage;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.ListingTransport;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.WatchFeedClient;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.membership.AddressLookup;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.trivet.transport.rpc.RpcException;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Calls the partitions' leaders by RPC, on behalf of this node's lists, watchers, backups and links. */
public record RpcLeaderClient(RpcEndpoint endpoint, ClusterInfo cluster, AddressLookup directory, LeaderSearch search)
        implements ListingTransport, WatchFeedClient, BackupTransport, LinkRequestClient {
    private static final long LINK_TIMEOUT_MILLIS = 2_000;

    /** The leader may renew its ballot, and then confirms it. */
    private static final int LINK_ROUND_TRIPS = 3;

    @Override
    public Optional<ClusterMap> map() {
        return cluster.map();
    }

    @Override
    public LimitRegistry limits() {
        return endpoint.memory().limits();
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
                .map(RpcResponse.PolledChanges::changes);
    }

    @Override
    public String laneOf(int worker, int partition) {
        return directory.laneAddress(worker, partition).orElse("");
    }

    @Override
    public Future<LanePage> list(int worker, LaneQuery query, long timeoutMillis) {
        return send(laneOf(worker, query), new RpcRequest.ListKeys(query), timeoutMillis)
                .map(RpcResponse.KeyPage::page);
    }

    @Override
    public Future<SnapshotMark.Answer> mark(int worker, SnapshotMark mark, long timeoutMillis) {
        return send(laneOf(worker, mark.query()), new RpcRequest.Mark(mark), timeoutMillis)
                .map(RpcResponse.Marked::answer);
    }

    private Optional<String> laneOf(int worker, LaneQuery query) {
        return directory.laneAddress(worker, query.anyPartition());
    }

    @Override
    public WorkerHealth health() {
        return directory.health();
    }

    @Override
    public Future<BackupResponse> send(BackupRequest request, long timeoutMillis) {
        if (search.map().isEmpty()) {
            return Future.failedFuture(UnavailableException.noClusterMap());
        }
        int leader = search.leader(request.partition());
        List<Integer> partitions = List.of(request.partition());
        Future<RpcResponse.BackupPart> sent =
                send(directory.laneAddress(leader, request.partition()), new RpcRequest.Backup(request), timeoutMillis);
        return search.whileLeading(leader, partitions, sent)
                .map(RpcResponse.BackupPart::response)
                .onComplete(response -> {
                    if (response.failed() || !response.result().isServed()) {
                        search.find(partitions);
                    }
                });
    }

    @Override
    public Future<PullPage> send(LinkRequest request) {
        long timeoutMillis =
                LINK_TIMEOUT_MILLIS + LINK_ROUND_TRIPS * cluster.roundTrips().longestMillis();
        return send(
                        map().flatMap(known -> leaderAddress(request.partition())),
                        new RpcRequest.Link(request),
                        timeoutMillis)
                .map(RpcResponse.LinkPage::page);
    }

    private <R extends RpcResponse> Future<R> send(Optional<String> leader, RpcRequest<R> request, long timeoutMillis) {
        return leader.map(address -> endpoint.send(address, request, timeoutMillis)
                        .onFailure(cause -> {
                            if (!(cause instanceof RpcException.RemoteFailure)) {
                                endpoint.suspect(address);
                            }
                        }))
                .orElseGet(() -> Future.failedFuture("the leader's address is unknown"));
    }
}
