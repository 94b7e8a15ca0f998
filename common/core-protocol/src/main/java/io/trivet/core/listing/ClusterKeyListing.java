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

    /** Only a lost message needs a repeat, because the search notices a failed leader. */
    private static final long FIRST_REPEAT_MILLIS = 1_500;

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
            fetch(IntStream.range(0, partitions).boxed().toList());
            return done.future().onComplete(result -> timer.cancel());
        }

        private void fetch(List<Integer> partitions) {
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
            byLane.forEach((lane, some) -> fetch(lane.worker, some));
        }

        private void fetch(int worker, List<Integer> partitions) {
            int limit = limitForPartitions.applyAsInt(partitions.size());
            LaneQuery asked = new LaneQuery(partitions, query.prefix(), query.after(), limit, query.values());
            Promise<LanePage> response = Promise.promise();
            send(worker, asked, Math.min(FIRST_REPEAT_MILLIS, 1 + query.timeoutMillis() / 2), response);
            search.whileLeading(worker, partitions, response.future())
                    .onFailure(response::tryFail)
                    .onFailure(cause -> retry(partitions))
                    .onSuccess(page -> {
                        merger.add(page);
                        List<Integer> unserved = partitions.stream()
                                .filter(page.unservedPartitions()::contains)
                                .toList();
                        missing -= partitions.size() - unserved.size();
                        if (missing == 0) {
                            done.tryComplete(merger);
                        } else if (!unserved.isEmpty()) {
                            retry(unserved);
                        }
                    });
        }

        /** Repeats the request at doubling intervals. The first response counts, because the leader may be slow. */
        private void send(int worker, LaneQuery asked, long repeatMillis, Promise<LanePage> response) {
            transport
                    .list(worker, asked, millisLeft())
                    .onSuccess(response::tryComplete)
                    .onFailure(response::tryFail);
            if (repeatMillis < millisLeft()) {
                Scheduler.Cancellable repeat =
                        scheduler.schedule(repeatMillis, () -> send(worker, asked, 2 * repeatMillis, response));
                response.future().onComplete(any -> repeat.cancel());
            }
        }

        private void retry(List<Integer> partitions) {
            if (!done.future().isComplete()) {
                Future.join(search.find(partitions), scheduler.delay(RETRY_DELAY_MILLIS))
                        .onComplete(found -> fetch(partitions));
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
