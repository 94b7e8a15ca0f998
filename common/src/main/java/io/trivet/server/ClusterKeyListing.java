package io.trivet.server;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.backend.UnavailableException;
import io.trivet.membership.WorkerDirectory;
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
import java.util.stream.IntStream;

/**
 * Lists keys of the whole cluster: asks each lane that leads something. What is not answered for is asked again of
 * those who prove to lead it, until all is there.
 */
final class ClusterKeyListing implements KeyListing {
    private static final long RETRY_DELAY_MILLIS = 50;
    /** How long the first round waits for a lane: one that is frozen is not to use up all the time there is. */
    private static final long FIRST_TIMEOUT_MILLIS = 400;

    private final RpcEndpoint desk;
    private final Scheduler timing;
    private final ClusterInfo cluster;
    private final WorkerDirectory directory;
    private final LeaderSearch search;

    ClusterKeyListing(
            RpcEndpoint desk, Scheduler timing, ClusterInfo cluster, WorkerDirectory directory, LeaderSearch search) {
        this.desk = desk;
        this.timing = timing;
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
        List<Integer> all =
                IntStream.range(0, map.get().partitions().size()).boxed().toList();
        PageRequest pageRequest = new PageRequest(query, timing.nowMillis() + query.timeoutMillis());
        pageRequest.ask(all, Map.of());
        return pageRequest.done.future();
    }

    /** One page in the making. */
    private final class PageRequest {
        private final Query query;
        private final long deadline;
        private final PageMerger merger;
        private final Promise<KeyListing.Page> done = Promise.promise();
        private long timeoutMillis = FIRST_TIMEOUT_MILLIS;

        PageRequest(Query query, long deadline) {
            this.query = query;
            this.deadline = deadline;
            this.merger = new PageMerger(query);
        }

        /** @param confirmedLeaders who leads partitions, where that was found out */
        void ask(List<Integer> partitions, Map<Integer, Integer> confirmedLeaders) {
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
            List<Future<Void>> answers = new ArrayList<>();
            byAddress.forEach((address, asked) -> answers.add(ask(address, asked, missing)));
            Future.join(answers).onComplete(all -> completeOrRetry(missing));
        }

        private Future<Void> ask(String address, List<Integer> partitions, List<Integer> missing) {
            RpcRequest listing =
                    new RpcRequest.ListKeys(partitions, query.prefix(), query.after(), query.limit(), query.values());
            return desk.send(address, listing, Math.min(timeoutMillis, deadline - timing.nowMillis()))
                    .onSuccess(response -> {
                        KeyPage listed = (KeyPage) response;
                        merger.add(listed);
                        missing.addAll(listed.unservedPartitions());
                    })
                    .onFailure(cause -> {
                        desk.suspect(address);
                        missing.addAll(partitions);
                    })
                    .mapEmpty();
        }

        private void completeOrRetry(List<Integer> missing) {
            if (missing.isEmpty()) {
                done.complete(merger.page());
            } else if (timing.nowMillis() + RETRY_DELAY_MILLIS >= deadline) {
                done.fail(new UnavailableException(
                        missing.size() + " of the partitions have no leader that can list them yet."));
            } else {
                timeoutMillis *= 2;
                search.find(newestMap(), missing, deadline - timing.nowMillis())
                        .onSuccess(confirmedLeaders ->
                                timing.schedule(RETRY_DELAY_MILLIS, () -> ask(missing, confirmedLeaders)));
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
