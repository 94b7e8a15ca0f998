package io.trivet.core.consensus.maintenance;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse.KeyPage;
import io.trivet.core.consensus.protocol.ScrubProgress;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Lets the leader and each voter check one page of rows, and repairs the keys that differ. Use it only once. */
final class ScrubPage {
    private final Leadership leadership;
    private final Proposer proposer;
    private final ScanPacer pacer;
    private final int self;
    /** The leader comes first, because its stored row is the measure for the others. */
    private final Map<Integer, KeyRepair> repairs = new LinkedHashMap<>();

    private final Map<Integer, KeyPage> pages = new TreeMap<>();
    private WorkerSet unchecked = WorkerSet.empty();
    private int keysInDoubt;

    ScrubPage(Leadership leadership, IntFunction<KeyRepair> repairOf, ScanPacer pacer) {
        this.leadership = leadership;
        this.proposer = leadership.proposer();
        this.pacer = pacer;
        this.self = leadership.env().self();
        repairs.put(self, repairOf.apply(self));
        // A joining replica lacks settled rows without being damaged.
        proposer.config().voters().stream().forEach(voter -> repairs.computeIfAbsent(voter, repairOf::apply));
    }

    /** Call this first, so that an unavailable voter does not occupy the {@link ScanThrottle}. */
    Future<Void> probe() {
        // The ballot may have been renewed during this pass. Only verified rows are a measure for other replicas.
        if (!leadership.isVerified() || leadership.isPaused()) {
            return Future.failedFuture("the leader is verifying its rows");
        }
        return FutureSequence.forEachConcurrently(
                repairs.keySet(), worker -> unlessUnchecked(worker, repairs.get(worker)::probe));
    }

    Future<ScrubProgress> check(Bytes from) {
        return pacer.comparisons()
                .submit(proposer::hasEnded, () -> readPages(from))
                .compose(read -> {
                    List<KeyPage> all = List.copyOf(pages.values());
                    Optional<Bytes> last = KeyPage.commonEnd(all);
                    long rows = pages.get(self).keys().stream()
                            .filter(row -> last.isEmpty() || row.key().compareTo(last.get()) <= 0)
                            .count();
                    List<Bytes> differing = ReplicaComparison.differingKeys(all, last, OptionalInt.empty());
                    return FutureSequence.forEachInBatches(differing, this::repair)
                            .map(done -> new ScrubProgress(
                                    rows, keysInDoubt, unchecked, unrepairable(), last.map(Bytes::successor)));
                });
    }

    private WorkerSet unrepairable() {
        return WorkerSet.copyOf(repairs.keySet().stream()
                .filter(worker -> repairs.get(worker).hasLeftUnrepairableRows())
                .toList());
    }

    private Future<Void> readPages(Bytes from) {
        long startMillis = leadership.nowMillis();
        return FutureSequence.forEachConcurrently(
                        repairs.keySet(), worker -> unlessUnchecked(worker, () -> readPage(worker, from)))
                .andThen(read -> pacer.pauseScrubsAfter(withoutDistance(leadership.nowMillis() - startMillis)));
    }

    /** The round trip to another zone costs no work. Even the fastest page must cause a pause. */
    private long withoutDistance(long elapsedMillis) {
        WorkerSet asked = proposer.config().voters().minus(unchecked);
        return Math.max(
                1,
                elapsedMillis - leadership.env().client().health().roundTrips().millisToAll(asked));
    }

    private Future<Void> readPage(int worker, Bytes from) {
        int limit = leadership.settings().limits().pageSize();
        return proposer.ask(worker, new ReplicaRequest.CheckRange(proposer.partition(), proposer.ballot(), from, limit))
                .onSuccess(page -> pages.put(worker, page))
                .mapEmpty();
    }

    Future<Void> repair(Bytes key) {
        return FutureSequence.forEach(
                        repairs.keySet(),
                        worker -> unlessUnchecked(
                                worker, () -> repairs.get(worker).scrub(key)))
                .recover(cause -> KeyInDoubtException.skip(cause).onSuccess(skipped -> keysInDoubt++));
    }

    /** Leaves a follower out after its first failure, so that the other replicas are still checked. */
    private Future<Void> unlessUnchecked(int worker, Supplier<Future<Void>> task) {
        if (unchecked.contains(worker)) {
            return Future.succeededFuture();
        }
        return task.get().recover(cause -> {
            if (worker == self || proposer.hasEnded() || cause instanceof KeyInDoubtException) {
                return Future.failedFuture(cause);
            }
            leadership.reportIfBug(cause);
            unchecked = unchecked.with(worker);
            return Future.succeededFuture();
        });
    }
}
