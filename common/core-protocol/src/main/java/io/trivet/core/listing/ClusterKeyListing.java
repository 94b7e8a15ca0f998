package io.trivet.core.listing;

import io.trivet.core.Scheduler;
import io.trivet.core.data.KeyHash;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.routing.UnavailableException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Lists keys across all partitions, with one request to each lane that leads any of them. For partitions without a
 * response, it finds the actual leader and retries until the page is complete.
 */
public final class ClusterKeyListing implements KeyListing {
    private static final long RETRY_DELAY_MILLIS = 25;

    /** Only a lost message needs this limit, because the search notices a failed leader. Doubles with each failure. */
    private static final long FIRST_TIMEOUT_MILLIS = 1_500;

    private final ListingTransport transport;
    private final Scheduler scheduler;
    private final LeaderSearch search;

    public ClusterKeyListing(ListingTransport transport, Scheduler scheduler, LeaderSearch search) {
        this.transport = transport;
        this.scheduler = scheduler;
        this.search = search;
    }

    @Override
    public Future<Page> page(Query query) {
        if (search.map().isEmpty()) {
            return Future.failedFuture(UnavailableException.noClusterMap());
        }
        long deadline = scheduler.nowMillis() + query.timeoutMillis();
        // Each lane is asked only for its likely share of the page. That falls short if the keys are spread unevenly.
        int partitions = search.map().get().partitions().size();
        return new PageRequest(query, deadline, some -> KeyHash.likelyShare(query.limit(), some, partitions))
                .start(partitions)
                .compose(merged -> merged.endsEarly()
                        ? new PageRequest(query, deadline, some -> query.limit()).start(partitions)
                        : Future.succeededFuture(merged))
                .map(PageMerger::page);
    }

    private record Lane(int worker, String name) {}

    /** The state of one page across its retries. */
    private final class PageRequest {
        private final Query query;
        private final long deadline;
        private final PageMerger merger;
        private final IntUnaryOperator limitForPartitions;
        private final Promise<PageMerger> done = Promise.promise();
        private int missing;

        PageRequest(Query query, long deadline, IntUnaryOperator limitForPartitions) {
            this.limitForPartitions = limitForPartitions;
            this.query = query;
            this.deadline = deadline;
            this.merger = new PageMerger(query);
        }

        Future<PageMerger> start(int partitions) {
            missing = partitions;
            Scheduler.Cancellable timer = scheduler.schedule(
                    millisLeft(),
                    () -> fail("Cannot list keys: no leader is ready for " + missing + " of the partitions."));
            fetch(IntStream.range(0, partitions).boxed().toList(), FIRST_TIMEOUT_MILLIS);
            return done.future().onComplete(result -> timer.cancel());
        }

        private void fetch(List<Integer> partitions, long timeoutMillis) {
            if (partitions.stream().anyMatch(search::isUnavailable)) {
                fail("Cannot list keys: most replicas of a partition are down.");
            }
            if (done.future().isComplete()) {
                return;
            }
            Map<Lane, List<Integer>> byLane = new LinkedHashMap<>();
            for (int partition : partitions) {
                int leader = search.leader(partition);
                byLane.computeIfAbsent(new Lane(leader, transport.laneOf(leader, partition)), lane -> new ArrayList<>())
                        .add(partition);
            }
            byLane.forEach((lane, some) -> fetch(lane.worker, some, timeoutMillis));
        }

        private void fetch(int worker, List<Integer> partitions, long timeoutMillis) {
            int limit = limitForPartitions.applyAsInt(partitions.size());
            LaneQuery asked = new LaneQuery(partitions, query.prefix(), query.after(), limit, query.values());
            search.whileLeading(worker, partitions, send(worker, asked, timeoutMillis))
                    .onFailure(cause -> retry(partitions, Math.min(2 * timeoutMillis, query.timeoutMillis())))
                    .onSuccess(page -> {
                        merger.add(page);
                        List<Integer> unserved = partitions.stream()
                                .filter(page.unservedPartitions()::contains)
                                .toList();
                        missing -= partitions.size() - unserved.size();
                        if (missing == 0) {
                            done.tryComplete(merger);
                        } else if (!unserved.isEmpty()) {
                            retry(unserved, timeoutMillis);
                        }
                    });
        }

        /** A list with a short timeout has no time for a retry, so it repeats a request that may only be slow. */
        private Future<LanePage> send(int worker, LaneQuery asked, long timeoutMillis) {
            Future<LanePage> first = transport.list(worker, asked, Math.min(timeoutMillis, millisLeft()));
            if (query.timeoutMillis() >= 2 * FIRST_TIMEOUT_MILLIS) {
                return first;
            }
            Promise<LanePage> page = Promise.promise();
            Scheduler.Cancellable repeat = scheduler.schedule(
                    millisLeft() / 2,
                    () -> transport.list(worker, asked, millisLeft()).onSuccess(page::tryComplete));
            first.onComplete(any -> repeat.cancel())
                    .onSuccess(page::tryComplete)
                    .onFailure(page::tryFail);
            return page.future();
        }

        private void retry(List<Integer> partitions, long timeoutMillis) {
            if (!done.future().isComplete()) {
                Future.join(search.find(partitions), scheduler.delay(RETRY_DELAY_MILLIS))
                        .onComplete(found -> fetch(partitions, timeoutMillis));
            }
        }

        private long millisLeft() {
            return Math.max(1, deadline - scheduler.nowMillis());
        }

        private void fail(String reason) {
            done.tryFail(new UnavailableException(reason));
        }
    }
}
