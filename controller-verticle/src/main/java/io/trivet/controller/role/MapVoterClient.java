package io.trivet.controller.role;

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
 * Sends the active controller's consensus requests to the map voters.
 *
 * <p>Once a map exists, a voter is used only if its heartbeat has a number, which shows that it passed the lineage
 * check. A voter whose database was restored from a backup has forgotten its promises and must not vote.
 *
 * <p>A voter enters an epoch only after it has the map that names the epoch. Otherwise a crash of this controller could
 * leave the voters in an epoch that no other controller can learn.
 */
final class MapVoterClient implements ReplicaClient {
    private static final long TIMEOUT_MILLIS = 5_000;

    private final RpcEndpoint endpoint;
    private final WorkerDiscovery discovery;
    private final ClusterMapTracker maps;
    private final Optional<ClusterMap> proposed;
    private int preparedEpoch;
    private long requiredMapVersion;

    MapVoterClient(
            RpcEndpoint endpoint, WorkerDiscovery discovery, ClusterMapTracker maps, Optional<ClusterMap> proposed) {
        this.endpoint = endpoint;
        this.discovery = discovery;
        this.maps = maps;
        this.proposed = proposed;
    }

    @Override
    public Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
        if (request instanceof ReplicaRequest.Prepare prepare
                && prepare.config().epoch() > preparedEpoch) {
            preparedEpoch = prepare.config().epoch();
            requiredMapVersion = maps.version();
        }
        return maps.newest()
                .or(() -> proposed)
                .flatMap(map -> map.worker(worker))
                .map(WorkerInfo::identity)
                .flatMap(discovery::worker)
                .filter(node -> maps.newest().isEmpty()
                        || node.heartbeat().node().number().isPresent())
                .filter(node -> node.heartbeat().mapVersion() >= requiredMapVersion)
                .map(WorkerDiscovery::mapVoterAddress)
                .map(address -> endpoint.send(address, new RpcRequest.ToReplica(request), TIMEOUT_MILLIS))
                .orElseGet(() -> Future.failedFuture("map voter " + worker + " is not available"))
                .map(RpcResponse.FromReplica::response);
    }
}
