package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.KeyPage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Pages through stored keys: either all keys of one replica, or the keys on which several replicas differ. */
final class KeyScanner {
    /** Listing one bucket costs a replica as much as listing all of them, so only a few are listed separately. */
    private static final int MAX_SEPARATE_BUCKETS = 4;

    private final Leader leader;
    private final Proposer proposer;

    KeyScanner(Leader leader) {
        this.leader = leader;
        this.proposer = leader.proposer();
    }

    private Future<KeyPage> page(int worker, int bucket, Bytes after) {
        int limit = leader.settings().limits().pageSize();
        ReplicaRequest request =
                new ReplicaRequest.ListKeys(proposer.partition(), proposer.ballot(), bucket, after, limit);
        return RetryingRequest.sendBulkToOne(
                        proposer, worker, request, leader.settings().times().prepareTimeoutMillis())
                .map(KeyPage.class::cast);
    }

    /** Visits the worker's keys in order, and stops at the first failure. */
    Future<Void> forEachPage(int worker, Bytes after, Function<KeyPage, Future<Void>> action) {
        return page(worker, ReplicaRequest.ListKeys.ALL_BUCKETS, after)
                .compose(page -> action.apply(page)
                        .compose(done -> page.hasMore()
                                ? forEachPage(worker, lastKey(page), action)
                                : Future.succeededFuture()));
    }

    /**
     * Visits each key for which the replicas do not all store the same stamp.
     *
     * @param digests the bucket digests of each replica to compare
     */
    Future<Void> forEachDifferingKey(Map<Integer, List<Long>> digests, Function<Bytes, Future<Void>> action) {
        List<Integer> differing = differingBuckets(digests.values());
        List<Integer> buckets =
                differing.size() > MAX_SEPARATE_BUCKETS ? List.of(ReplicaRequest.ListKeys.ALL_BUCKETS) : differing;
        return FutureSequence.forEach(buckets, bucket -> comparePages(digests.keySet(), bucket, Bytes.EMPTY, action));
    }

    private static List<Integer> differingBuckets(Collection<List<Long>> digests) {
        List<Integer> differing = new ArrayList<>();
        List<Long> first = digests.iterator().next();
        for (int bucket = 0; bucket < first.size(); bucket++) {
            for (List<Long> other : digests) {
                if (!other.get(bucket).equals(first.get(bucket))) {
                    differing.add(bucket);
                    break;
                }
            }
        }
        return differing;
    }

    private Future<Void> comparePages(
            Set<Integer> workers, int bucket, Bytes after, Function<Bytes, Future<Void>> action) {
        List<KeyPage> pages = new ArrayList<>();
        Supplier<Future<Void>> fetch = () -> FutureSequence.forEachConcurrently(
                workers,
                worker -> page(worker, bucket, after).onSuccess(pages::add).mapEmpty());
        boolean urgent = !leader.isVerified();
        ScanThrottle throttle = leader.lane().scanThrottle();
        return throttle.submit(leader.proposer(), urgent, fetch, rows -> false).compose(fetched -> {
            // The pages can be compared only as far as all of them reach.
            Optional<Bytes> end = pages.stream()
                    .filter(KeyPage::hasMore)
                    .map(KeyScanner::lastKey)
                    .min(Bytes::compareTo);
            return FutureSequence.forEachInBatches(differingKeys(pages, end), action)
                    .compose(done -> end.isPresent()
                            ? comparePages(workers, bucket, end.get(), action)
                            : Future.succeededFuture());
        });
    }

    private static List<Bytes> differingKeys(List<KeyPage> pages, Optional<Bytes> end) {
        Map<Bytes, List<RowStamp>> stored = new TreeMap<>();
        for (KeyPage page : pages) {
            for (ReplicaResponse.RowSummary row : page.keys()) {
                if (end.isEmpty() || row.key().compareTo(end.get()) <= 0) {
                    stored.computeIfAbsent(row.key(), key -> new ArrayList<>(pages.size()))
                            .add(row.stamp());
                }
            }
        }
        stored.values()
                .removeIf(stamps -> stamps.size() == pages.size()
                        && stamps.stream().distinct().count() == 1);
        return List.copyOf(stored.keySet());
    }

    private static Bytes lastKey(KeyPage page) {
        return page.keys().get(page.keys().size() - 1).key();
    }
}
