package io.trivet.server;

import io.trivet.core.Scheduler;
import io.trivet.core.data.KeyHash;
import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.backend.UnavailableException;
import io.trivet.membership.AddressLookup;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse.KeyPage;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Lists keys across all partitions, with one request to each lane that leads any of them. For partitions without a
 * response, it finds the actual leader and retries until the page is complete.
 */
final class ClusterKeyListing implements KeyListing {
    private static final long RETRY_DELAY_MILLIS = 50;
    /** Short, so that a frozen worker does not use up the client's whole timeout. Doubles with each retry. */
    private static final long FIRST_TIMEOUT_MILLIS = 400;

    private final RpcEndpoint endpoint;
    private final Scheduler scheduler;
    private final ClusterStateView cluster;
    private final AddressLookup directory;
    private final ListingLeaderSearch search;

    ClusterKeyListing(
            RpcEndpoint endpoint,
            Scheduler scheduler,
            ClusterStateView cluster,
            AddressLookup directory,
            ListingLeaderSearch search) {
        this.endpoint = endpoint;
        this.scheduler = scheduler;
        this.cluster = cluster;
        this.directory = directory;
        this.search = search;
    }

    @Override
    public Future<KeyListing.Page> page(Query query) {
        Optional<ClusterMap> map = cluster.map();
        if (map.isEmpty()) {
            return Future.failedFuture(new UnavailableException("There is no cluster map yet."));
        }
        long deadline = scheduler.nowMillis() + query.timeoutMillis();
        // Each lane is asked only for its likely share of the page. That falls short if the keys are spread unevenly.
        int partitions = map.get().partitions().size();
        return new PageRequest(query, deadline, some -> KeyHash.likelyShare(query.limit(), some, partitions))
                .start()
                .compose(merged -> merged.endsEarly()
                        ? new PageRequest(query, deadline, some -> query.limit()).start()
                        : Future.succeededFuture(merged))
                .map(PageMerger::page);
    }

    /** The state of one page across its retries. */
    private final class PageRequest {
        private final Query query;
        private final long deadline;
        private final PageMerger merger;
        private final IntUnaryOperator limitForPartitions;
        private final Promise<PageMerger> done = Promise.promise();
        /** The request goes to a leader, which confirms its ballot with other replicas. */
        private long timeoutMillis =
                FIRST_TIMEOUT_MILLIS + 2 * cluster.roundTrips().longestMillis();

        PageRequest(Query query, long deadline, IntUnaryOperator limitForPartitions) {
            this.limitForPartitions = limitForPartitions;
            this.query = query;
            this.deadline = deadline;
            this.merger = new PageMerger(query);
        }

        Future<PageMerger> start() {
            fetch(IntStream.range(0, newestMap().partitions().size()).boxed().toList(), Map.of());
            return done.future();
        }

        /**
         * @param confirmedLeaders the results of a leader search by partition, which override the presumed leaders
         */
        void fetch(List<Integer> partitions, Map<Integer, Integer> confirmedLeaders) {
            ClusterMap map = newestMap();
            if (partitions.stream().anyMatch(partition -> cluster.isUnavailable(map, partition))) {
                done.fail(new UnavailableException("Cannot list keys: most replicas of a partition are down."));
                return;
            }
            Map<String, List<Integer>> byAddress = new TreeMap<>();
            List<Integer> missing = new ArrayList<>();
            for (int partition : partitions) {
                int leader =
                        Optional.ofNullable(confirmedLeaders.get(partition)).orElseGet(() -> presumedLeader(partition));
                directory
                        .laneAddress(leader, partition)
                        .ifPresentOrElse(
                                address -> byAddress
                                        .computeIfAbsent(address, first -> new ArrayList<>())
                                        .add(partition),
                                () -> missing.add(partition));
            }
            List<Future<Void>> responses = new ArrayList<>();
            byAddress.forEach((address, lanePartitions) -> responses.add(fetch(address, lanePartitions, missing)));
            Future.join(responses).onComplete(all -> completeOrRetry(missing));
        }

        private Future<Void> fetch(String address, List<Integer> partitions, List<Integer> missing) {
            RpcRequest listing = new RpcRequest.ListKeys(
                    partitions,
                    query.prefix(),
                    query.after(),
                    limitForPartitions.applyAsInt(partitions.size()),
                    query.values());
            return endpoint.send(address, listing, Math.min(timeoutMillis, deadline - scheduler.nowMillis()))
                    .onSuccess(response -> {
                        KeyPage listed = (KeyPage) response;
                        merger.add(listed);
                        missing.addAll(listed.unservedPartitions());
                    })
                    .onFailure(cause -> {
                        endpoint.suspect(address);
                        missing.addAll(partitions);
                    })
                    .mapEmpty();
        }

        private void completeOrRetry(List<Integer> missing) {
            if (missing.isEmpty()) {
                done.complete(merger);
            } else if (scheduler.nowMillis() + RETRY_DELAY_MILLIS >= deadline) {
                done.fail(new UnavailableException(
                        "Cannot list keys: no leader is ready for " + missing.size() + " of the partitions."));
            } else {
                timeoutMillis *= 2;
                search.find(newestMap(), missing, deadline - scheduler.nowMillis())
                        .onSuccess(confirmedLeaders ->
                                scheduler.schedule(RETRY_DELAY_MILLIS, () -> fetch(missing, confirmedLeaders)));
            }
        }
    }

    private int presumedLeader(int partition) {
        return cluster.leader(partition)
                .orElseGet(() -> newestMap().assignment(partition).preferredLeader());
    }

    private ClusterMap newestMap() {
        return cluster.map().orElseThrow();
    }
}
