package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Stamp;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds the keys of which members do not all store the same: by the digests of buckets, and then page by page. */
final class Differences {
    /** To look for a bucket takes a member as long as to look at all: of more than these it is asked for all. */
    private static final int FEW = 4;

    private final Leader leader;
    private final KeyScanner pages;
    private final Map<Integer, List<Long>> digests;
    private final Function<Bytes, Future<Void>> then;

    private Differences(Leader leader, Map<Integer, List<Long>> digests, Function<Bytes, Future<Void>> then) {
        this.leader = leader;
        this.pages = new KeyScanner(leader);
        this.digests = digests;
        this.then = then;
    }

    /**
     * Goes through these keys, some at a time.
     *
     * @param digests of each member's buckets
     */
    static Future<Void> each(Leader leader, Map<Integer, List<Long>> digests, Function<Bytes, Future<Void>> then) {
        List<Integer> buckets = buckets(digests);
        List<Integer> wanted = buckets.size() > FEW ? List.of(ReplicaRequest.ListKeys.ALL_BUCKETS) : buckets;
        Differences differences = new Differences(leader, digests, then);
        return FutureSequence.forEach(wanted, bucket -> differences.after(Bytes.EMPTY, bucket));
    }

    /** The numbers of those in which not all of these digests agree. */
    private static List<Integer> buckets(Map<Integer, List<Long>> digests) {
        List<Integer> differing = new ArrayList<>();
        List<Long> first = digests.values().iterator().next();
        for (int bucket = 0; bucket < first.size(); bucket++) {
            for (List<Long> other : digests.values()) {
                if (!other.get(bucket).equals(first.get(bucket))) {
                    differing.add(bucket);
                    break;
                }
            }
        }
        return differing;
    }

    private Future<Void> after(Bytes key, int bucket) {
        Map<Integer, ReplicaResponse.KeyPage> all = new HashMap<>();
        Supplier<Future<Void>> fetch = () -> FutureSequence.forEachConcurrently(
                digests.keySet(),
                worker -> pages.page(worker, bucket, key)
                        .onSuccess(page -> all.put(worker, page))
                        .mapEmpty());
        boolean urgent = !leader.isVerified();
        return leader.lane()
                .scanThrottle()
                .submit(leader.proposer(), urgent, fetch, rows -> false)
                .compose(fetched -> {
                    Optional<Bytes> end = all.values().stream()
                            .filter(ReplicaResponse.KeyPage::hasMore)
                            .map(KeyScanner::lastKey)
                            .min(Bytes::compareTo);
                    return FutureSequence.forEachInBatches(differing(all, end), then)
                            .compose(done -> end.isPresent() ? after(end.get(), bucket) : Future.succeededFuture());
                });
    }

    /** @param end beyond this key not all pages say what is stored */
    private List<Bytes> differing(Map<Integer, ReplicaResponse.KeyPage> all, Optional<Bytes> end) {
        Map<Bytes, List<Stamp>> stored = new TreeMap<>();
        for (ReplicaResponse.KeyPage page : all.values()) {
            for (RowSummary row : page.keys()) {
                if (end.isEmpty() || row.key().compareTo(end.get()) <= 0) {
                    stored.computeIfAbsent(row.key(), key -> new ArrayList<>(all.size()))
                            .add(row.stamp());
                }
            }
        }
        stored.values()
                .removeIf(stamps -> stamps.size() == all.size()
                        && stamps.stream().distinct().count() == 1);
        return List.copyOf(stored.keySet());
    }
}
