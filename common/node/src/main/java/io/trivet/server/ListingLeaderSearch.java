package io.trivet.server;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.Backend;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the leaders of partitions by reading an arbitrary key in each. Like any client's read, this triggers a failover
 * if a leader does not answer.
 */
final class ListingLeaderSearch {
    /** The probability that this many tries find no key for a given partition is below 1 in 10^27. */
    private static final int MAX_TRIES_PER_PARTITION = 64;

    private final Backend.Operations gateway;

    ListingLeaderSearch(Backend.Operations gateway) {
        this.gateway = gateway;
    }

    /** Maps each partition to its leader's number. Partitions that do not answer in time are left out. */
    Future<Map<Integer, Integer>> find(ClusterMap map, Collection<Integer> partitions, long timeoutMillis) {
        Map<Integer, Integer> leaders = new HashMap<>();
        List<Future<?>> reads = new ArrayList<>();
        oneKeyPerPartition(map, Set.copyOf(partitions))
                .forEach((partition, key) -> reads.add(read(key, timeoutMillis).onSuccess(result -> {
                    if (result instanceof GatewayResult.Served served) {
                        leaders.put(partition, served.worker());
                    }
                })));
        return Future.join(reads).map(leaders).otherwise(leaders);
    }

    private Future<GatewayResult> read(Bytes key, long timeoutMillis) {
        return gateway.submit(GatewayRequest.of(key, new Operation.Action.Get()).withTimeoutMillis(timeoutMillis));
    }

    private static Map<Integer, Bytes> oneKeyPerPartition(ClusterMap map, Set<Integer> partitions) {
        Map<Integer, Bytes> keys = new HashMap<>();
        int maxTries = MAX_TRIES_PER_PARTITION * map.partitions().size();
        for (int i = 0; i < maxTries && keys.size() < partitions.size(); i++) {
            Bytes key = Bytes.utf8(Integer.toString(i));
            int partition = map.partitionOf(key.array());
            if (partitions.contains(partition)) {
                keys.putIfAbsent(partition, key);
            }
        }
        return keys;
    }
}
