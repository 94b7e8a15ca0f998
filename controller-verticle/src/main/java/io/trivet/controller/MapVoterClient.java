package io.trivet.controller;

import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * The way from a keeper to the electors, which it knows by the map, or by the one that it proposes.
 *
 * <p>Once there is a map, an elector is asked only after it has told its number, which it does when the others have
 * vouched for its database: one that was restored has forgotten what it promised.
 */
final class MapVoterClient implements ReplicaClient {
    private static final long TIMEOUT_MILLIS = 5_000;

    private final RpcEndpoint desk;
    private final WorkerDiscovery discovery;
    private final ClusterMapTracker maps;
    private final Optional<ClusterMap> proposed;

    MapVoterClient(RpcEndpoint desk, WorkerDiscovery discovery, ClusterMapTracker maps, Optional<ClusterMap> proposed) {
        this.desk = desk;
        this.discovery = discovery;
        this.maps = maps;
        this.proposed = proposed;
    }

    @Override
    public Future<ReplicaResponse> send(int worker, ReplicaRequest request) {
        return maps.newest()
                .or(() -> proposed)
                .flatMap(map -> map.worker(worker))
                .map(WorkerInfo::identity)
                .flatMap(discovery::worker)
                .filter(peer -> maps.newest().isEmpty()
                        || peer.heartbeat().node().number().isPresent())
                .map(WorkerDiscovery::mapVoterAddress)
                .map(address -> desk.send(address, new RpcRequest.ToReplica(request), TIMEOUT_MILLIS))
                .orElseGet(() -> Future.failedFuture("elector " + worker + " cannot be asked now"))
                .map(response -> ((RpcResponse.FromReplica) response).response());
    }
}
