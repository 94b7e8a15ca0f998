package io.trivet.simulation.workload;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The map and the leaders of a gateway that learns nothing new. Its searches for leaders reach no worker. */
public record FixedRoutes(ClusterMap map, List<Integer> leaders) implements WorkerClient {

    static Optional<FixedRoutes> knownTo(LeaderSearch search) {
        return search.map()
                .map(map -> new FixedRoutes(
                        map,
                        IntStream.range(0, map.partitions().size())
                                .mapToObj(search::leader)
                                .toList()));
    }

    public LeaderSearch search(Scheduler scheduler) {
        Gateway gateway = new Gateway(0, GatewaySettings.DEFAULTS, scheduler, () -> 0, this);
        gateway.updateMap(map);
        for (int partition = 0; partition < leaders.size(); partition++) {
            gateway.onHeartbeat(leaders.get(partition), Map.of(partition, Ballot.NONE));
        }
        return new LeaderSearch(gateway);
    }

    @Override
    public Future<OperationResponse> send(int worker, OperationRequest request) {
        return Future.succeededFuture(new OperationResponse(new OperationOutcome.Found(Optional.empty()), 0));
    }

    @Override
    public Future<ClusterMap> fetchNewestMap() {
        return Future.succeededFuture(map);
    }
}
