package io.trivet.core.consensus.maintenance;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.KeyPage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the keys for which some replicas do not all store the same stamp. It may also name keys that are equal.
 *
 * <p>The replicas can differ only in their unsettled keys, so the work follows the recent writes. If a replica cannot
 * list these keys, the comparison goes through the whole partition in ranges. It lists only the ranges whose digests
 * differ.
 */
final class ReplicaComparison {
    /** A digest costs a replica much less for each row than a page of keys. */
    private static final int PAGES_PER_RANGE = 4;

    private static final int MIN_BATCH_KEYS = 16;
    private static final int MAX_BATCH_KEYS = 64;
    private static final long QUICK_BATCH_MILLIS = 100;

    private final Leadership leadership;
    private final ScanThrottle throttle;
    private final Proposer proposer;
    private final WorkerSet workers;
    private final Function<Bytes, Future<Void>> onDifference;
    private OptionalInt distrustedEpoch = OptionalInt.empty();
    private long scanMillis;
    private int batchKeys = MIN_BATCH_KEYS;
    private Future<Void> lastRetry = Future.succeededFuture();

    ReplicaComparison(
            Leadership leadership,
            ScanThrottle throttle,
            Proposer proposer,
            WorkerSet workers,
            Function<Bytes, Future<Void>> onDifference) {
        this.leadership = leadership;
        this.throttle = throttle;
        this.proposer = proposer;
        this.workers = workers;
        this.onDifference = onDifference;
    }

    /** Also names the keys whose equal rows are from this epoch. */
    ReplicaComparison distrusting(int epoch) {
        distrustedEpoch = OptionalInt.of(epoch);
        return this;
    }

    /** Stops if a page fails, or if a key fails twice. */
    Future<Void> run() {
        return FutureSequence.repeat(
                Bytes.EMPTY,
                from -> pages(new KeySelection.Unsettled(from))
                        .compose(pages -> pages.contains(KeyPage.ALL_UNSETTLED) ? compareAll(from) : compare(pages)));
    }

    /** Compares the settled rows too. */
    Future<Void> runOnAllRows() {
        return compareAll(Bytes.EMPTY).mapEmpty();
    }

    private Future<Optional<Bytes>> compareAll(Bytes from) {
        return FutureSequence.repeat(from, this::compareRange).map(Optional.empty());
    }

    /** Compares one range of all rows, settled or not. Returns the start of the next range, if there is one. */
    private Future<Optional<Bytes>> compareRange(Bytes from) {
        ReplicaRequest.Digest request =
                new ReplicaRequest.Digest(proposer.partition(), proposer.ballot(), from, PAGES_PER_RANGE * pageSize());
        return askAll(request).compose(digests -> {
            Optional<Bytes> last =
                    digests.stream().flatMap(digest -> digest.last().stream()).min(Bytes::compareTo);
            boolean equal = digests.stream().distinct().count() == 1 && distrustedEpoch.isEmpty();
            Future<Void> compared = equal ? Future.succeededFuture() : compareKeys(from, last);
            return compared.map(last.map(Bytes::successor));
        });
    }

    private Future<Void> compareKeys(Bytes first, Optional<Bytes> last) {
        return FutureSequence.repeat(
                first,
                from -> pages(new KeySelection.All(from))
                        .compose(this::compare)
                        .map(next -> next.filter(key -> last.isEmpty() || key.compareTo(last.get()) <= 0)));
    }

    private Future<List<KeyPage>> pages(KeySelection selection) {
        return askAll(proposer.listRequest(selection));
    }

    private <R> Future<List<R>> askAll(ReplicaRequest<R> request) {
        if (leadership.isVerified()) {
            return throttle.submit(proposer::hasEnded, () -> scan(request));
        }
        Promise<List<R>> page = Promise.promise();
        failIfAReplicaIsSilent(page, leadership.timeLimits().verificationMillis());
        throttle.submitUrgent(() -> proposer.hasEnded() || page.future().failed(), request.getClass(), () -> {
                    scan(request).onSuccess(page::tryComplete).onFailure(page::tryFail);
                    return page.future();
                })
                .onFailure(page::tryFail);
        return page.future();
    }

    private <R> Future<List<R>> scan(ReplicaRequest<R> request) {
        long startMillis = leadership.nowMillis();
        return proposer.newRequest(workers, request)
                .collectUntil(workers::equals)
                .onComplete(result -> scanMillis += leadership.nowMillis() - startMillis)
                .map(answers -> List.copyOf(answers.values()));
    }

    /** A page may take long. But if its replica has failed, the verification must start again with another quorum. */
    private void failIfAReplicaIsSilent(Promise<?> page, long afterMillis) {
        long nextMillis = leadership.timeLimits().nextResendMillis(afterMillis);
        Scheduler.Cancellable timer = leadership.env().scheduler().schedule(afterMillis, () -> {
            // A long verification is worth a longer wait, because it would start again at its first key.
            long timeoutMillis = 2 * leadership.timeLimits().verificationMillis() + scanMillis;
            proposer.newRequest(workers, proposer.confirmRequest())
                    .withTimeout(timeoutMillis)
                    .collectUntil(workers::equals)
                    .onSuccess(alive -> failIfAReplicaIsSilent(page, nextMillis))
                    .onFailure(page::tryFail);
        });
        page.future().onComplete(done -> timer.cancel());
    }

    /** Compares the pages as far as all of them reach. Returns the key at which the next pages start. */
    private Future<Optional<Bytes>> compare(List<KeyPage> pages) {
        Optional<Bytes> last = KeyPage.commonEnd(pages);
        return FutureSequence.repeat(differingKeys(pages, last, distrustedEpoch), this::passOnBatch)
                .map(last.map(Bytes::successor));
    }

    /**
     * Returns the keys that are left. All lists wait for a verification, and one busy group can differ in very many
     * keys. So its batches grow while they are quick, which they are not with large rows or on a busy node.
     */
    private Future<Optional<List<Bytes>>> passOnBatch(List<Bytes> keys) {
        int count = Math.min(batchKeys, keys.size());
        long startMillis = leadership.nowMillis();
        return FutureSequence.forEachConcurrently(keys.subList(0, count), this::passOn)
                .map(done -> {
                    boolean grows =
                            !leadership.isVerified() && leadership.nowMillis() - startMillis < QUICK_BATCH_MILLIS;
                    batchKeys = Math.clamp(grows ? 2 * count : count / 2, MIN_BATCH_KEYS, MAX_BATCH_KEYS);
                    return Optional.of(keys.subList(count, keys.size())).filter(left -> !left.isEmpty());
                });
    }

    /** Concurrent reads of large rows can overflow a replica's send queue, so failed keys are retried one by one. */
    private Future<Void> passOn(Bytes key) {
        return onDifference.apply(key).onFailure(leadership::reportIfBug).recover(cause -> {
            lastRetry = lastRetry.compose(
                    done -> proposer.hasEnded() ? Future.failedFuture(cause) : onDifference.apply(key));
            return lastRetry;
        });
    }

    static List<Bytes> differingKeys(List<KeyPage> pages, Optional<Bytes> last, OptionalInt distrustedEpoch) {
        Map<Bytes, List<RowStamp>> stored = new TreeMap<>();
        for (KeyPage page : pages) {
            for (ReplicaResponse.RowSummary row : page.keys()) {
                if (last.isEmpty() || row.key().compareTo(last.get()) <= 0) {
                    stored.computeIfAbsent(row.key(), key -> new ArrayList<>(pages.size()))
                            .add(row.stamp());
                }
            }
        }
        stored.values()
                .removeIf(stamps -> Collections.frequency(stamps, stamps.get(0)) == pages.size()
                        && !stamps.contains(RowStamp.NONE)
                        && stamps.get(0).ballot().epoch() != distrustedEpoch.orElse(-1));
        return List.copyOf(stored.keySet());
    }

    private int pageSize() {
        return leadership.settings().limits().pageSize();
    }
}
