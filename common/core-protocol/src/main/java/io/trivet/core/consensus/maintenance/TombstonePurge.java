package io.trivet.core.consensus.maintenance;

import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.key.ChosenRow;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowsOrUnreadable;
import io.trivet.core.consensus.tracking.SentKeyFilter;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.UnaryOperator;

/**
 * Removes one tombstone from every replica, in a way that cannot bring the deleted value back.
 *
 * <ol>
 *   <li>Check that any delayed write of the key has a lower ballot than the leader's.
 *   <li>Check that every replica has promised the leader's ballot and stores exactly this tombstone.
 *   <li>Raise the {@link PartitionMetadata} to cover the tombstone.
 *   <li>Tell all replicas to remove the tombstone. If one misses the request, it keeps a harmless orphan.
 * </ol>
 */
final class TombstonePurge {
    private final Leadership leadership;
    private final KeyCache cache;
    private final SentKeyFilter sentKeys;
    private final Queue<UnaryOperator<PartitionMetadata>> raises;
    private final Proposer proposer;
    private final KeyQueue queue;
    private final ChosenRow chosenRow;
    private final RowStamp stamp;

    /** @param raises lets the purges that run at the same time share one write of the watermark */
    TombstonePurge(
            Leadership leadership,
            KeyCache cache,
            SentKeyFilter sentKeys,
            Queue<UnaryOperator<PartitionMetadata>> raises,
            Bytes key,
            RowStamp stamp) {
        this.leadership = leadership;
        this.cache = cache;
        this.sentKeys = sentKeys;
        this.raises = raises;
        this.proposer = leadership.proposer();
        this.queue = cache.get(key);
        this.chosenRow = queue.chosenRow();
        this.stamp = stamp;
    }

    static boolean isOldEnough(Leadership leadership, ReplicaResponse.RowSummary tombstone) {
        return tombstone.dueAt() + graceMillis(leadership) <= leadership.wallClockMillis();
    }

    static long graceMillis(Leadership leadership) {
        return leadership.settings().times().retention().purgeGraceMillis();
    }

    /** @param isEverywhere whether all replicas have already confirmed the tombstone under the current ballot */
    Future<Void> run(boolean isEverywhere) {
        return queue.enqueue(() -> queue.ensureKnown()
                .compose(known ->
                        isStillPurgeable() ? cache.metadata() : postpone("the row or ballot does not allow it"))
                .compose(metadata -> hasIdFromTheFuture(metadata) || isStillNeeded(metadata)
                        ? postpone("it has an id from the future or a history, or other sites may lack it")
                        : Future.succeededFuture())
                .compose(allowed -> isEverywhere ? Future.succeededFuture() : readAllReplicas(true))
                .compose(all -> raiseWatermark(chosenRow.row().orElseThrow()))
                .compose(raised -> purge()));
    }

    private boolean isStillPurgeable() {
        boolean same = chosenRow
                .row()
                .filter(row -> row.isTombstone() && row.stamp().equals(stamp))
                .isPresent();
        return same && !proposer.hasEnded() && isAllowed(leadership.ballot(), sentKeys, queue.key(), stamp);
    }

    private boolean isStillNeeded(PartitionMetadata metadata) {
        Row tombstone = chosenRow.row().orElseThrow();
        if (!tombstone.state().history().isEmpty()) {
            // Only the oldest version is due. Batches must first drop all of them (rule history-prevents-purge).
            queue.expire();
            return true;
        }
        Optional<SharedKeyRules> shared = cache.sharing(metadata).flatMap(sharing -> sharing.key(queue.key()));
        // A site that has become the home must remove the expired version that it has hidden.
        if (shared.flatMap(key -> key.expire(tombstone.state(), leadership.wallClockMillis()))
                .isPresent()) {
            queue.expire();
        }
        return shared.filter(key -> !key.mayPurge(tombstone)).isPresent();
    }

    /**
     * All new keys of the partition would inherit such an id, and reject correct ids as too old. But if wrong clocks
     * have left the watermark far ahead, they do so already, and waiting would stop all purges.
     */
    private boolean hasIdFromTheFuture(PartitionMetadata metadata) {
        long now = leadership.wallClockMillis();
        long horizonMillis = leadership.settings().times().retention().retryHorizonMillis();
        boolean isWatermarkAhead = metadata.newestId().timeMillis() > now + horizonMillis;
        return !isWatermarkAhead
                && chosenRow.row().orElseThrow().state().newestId().timeMillis() > now;
    }

    private static <T> Future<T> postpone(String reason) {
        return Future.failedFuture(new ConsensusException(reason));
    }

    private Future<Void> readAllReplicas(boolean mayPush) {
        return proposer.newRequest(proposer.replicas(), proposer.readRequest(queue.key()))
                .withTimeout(leadership.timeLimits().purgeMillis())
                .collectUntil(answered -> isEnough(leadership, answered))
                .compose(responses -> requireTombstoneEverywhere(responses, mayPush));
    }

    /** A quorum is not enough: a replica that missed the tombstone could bring the deleted value back. */
    static boolean isEnough(Leadership leadership, WorkerSet answered) {
        return answered.containsAll(leadership.proposer().replicas());
    }

    /**
     * A purge needs a ballot above the tombstone's, under which no row of the key was sent. Otherwise a delayed accept
     * could bring the key back (rule purge-under-newer-ballot).
     */
    static boolean isAllowed(Ballot ballot, SentKeyFilter sentKeys, Bytes key, RowStamp tombstone) {
        boolean above = tombstone.ballot().isBelow(ballot);
        boolean clean = !sentKeys.mayContain(key);
        return above && clean;
    }

    /** Sends the tombstone to replicas that lack it, and then reads all replicas again. */
    private Future<Void> requireTombstoneEverywhere(Map<Integer, RowsOrUnreadable> responses, boolean mayPush) {
        WorkerSet lagging = WorkerSet.empty();
        for (Map.Entry<Integer, RowsOrUnreadable> response : responses.entrySet()) {
            // An unreadable row gets the tombstone, like a missing row.
            Optional<RowStamp> stored = response.getValue() instanceof ReplicaResponse.Rows rows
                    ? rows.first().map(Row::stamp)
                    : Optional.empty();
            if (stored.isPresent() && stored.get().isAbove(stamp)) {
                return postpone("a replica has a newer row than the tombstone");
            }
            if (!stored.equals(Optional.of(stamp))) {
                lagging = lagging.with(response.getKey());
            }
        }
        if (lagging.isEmpty()) {
            return Future.succeededFuture();
        }
        return mayPush
                ? pushTombstone(lagging).compose(done -> readAllReplicas(false))
                : postpone("a replica did not store the tombstone");
    }

    private Future<?> pushTombstone(WorkerSet workers) {
        Row tombstone = chosenRow.row().orElseThrow();
        return proposer.newRequest(workers, proposer.acceptRequest(queue.key(), tombstone))
                .withTimeout(leadership.timeLimits().purgeMillis())
                .collectUntil(workers::equals);
    }

    private Future<Void> raiseWatermark(Row tombstone) {
        // A retry could be applied twice unless the watermark covers the tombstone's ids (rule watermark-before-purge).
        UnaryOperator<PartitionMetadata> own = metadata -> cache.sharing(metadata)
                .map(sharing -> sharing.covering(metadata, queue.key(), tombstone))
                .orElseGet(() -> metadata.covering(tombstone));
        raises.add(own);
        return cache.updateMetadata(metadata -> {
            PartitionMetadata raised = own.apply(metadata);
            while (!raises.isEmpty()) {
                raised = raises.remove().apply(raised);
            }
            return raised;
        });
    }

    private Future<Void> purge() {
        if (proposer.hasEnded()) {
            return postpone("the leadership has ended");
        }
        Row tombstone = chosenRow.row().orElseThrow();
        leadership.env().listener().onPurge(proposer.partition(), proposer.ballot(), queue.key(), tombstone);
        chosenRow.onPurged();
        ReplicaRequest.Purge purge =
                new ReplicaRequest.Purge(proposer.partition(), proposer.ballot(), queue.key(), stamp);
        proposer.replicas().stream()
                .forEach(worker -> proposer.sendOnce(worker, purge).onSuccess(response -> {
                    if (worker == leadership.env().self()) {
                        chosenRow.onPurgedLocally();
                    }
                }));
        return Future.succeededFuture();
    }
}
