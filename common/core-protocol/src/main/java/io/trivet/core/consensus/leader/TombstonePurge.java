package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.sites.SharedKey;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Removes one tombstone from every replica, in a way that cannot bring the deleted value back.
 *
 * <ol>
 *   <li>Check that any delayed write of the key has a lower ballot than the leader's.
 *   <li>Check that every replica has promised the leader's ballot and stores exactly this tombstone.
 *   <li>Raise the {@link PurgeWatermark} to cover the tombstone.
 *   <li>Tell all replicas to remove the tombstone. If one misses the request, it keeps a harmless orphan.
 * </ol>
 */
final class TombstonePurge {
    private final Leader leader;
    private final Proposer proposer;
    private final KeyQueue queue;
    private final ChosenRow chosenRow;
    private final RowStamp stamp;

    TombstonePurge(Leader leader, KeyQueue queue, RowStamp stamp) {
        this.leader = leader;
        this.proposer = leader.proposer();
        this.queue = queue;
        this.chosenRow = queue.chosenRow();
        this.stamp = stamp;
    }

    static boolean isOldEnough(Leader leader, ReplicaResponse.RowSummary tombstone) {
        return tombstone.dueAt() + graceMillis(leader) <= leader.wallClockMillis();
    }

    static long graceMillis(Leader leader) {
        return leader.settings().times().retention().purgeGraceMillis();
    }

    Future<Void> run() {
        return queue.enqueue(() -> queue.ensureKnown()
                .compose(known ->
                        isStillPurgeable() ? leader.watermark() : postpone("the row or ballot does not allow it"))
                .compose(watermark ->
                        isNeededBySites(watermark) ? postpone("other sites may lack it") : readAllReplicas(true))
                .compose(all -> raiseWatermark(chosenRow.row().orElseThrow()))
                .compose(raised -> purge()));
    }

    private boolean isStillPurgeable() {
        boolean same = chosenRow
                .row()
                .filter(row -> row.isTombstone() && row.stamp().equals(stamp) && !hasIdFromTheFuture(row))
                .isPresent();
        return same && !proposer.hasEnded() && isAllowed(leader, queue.key(), stamp);
    }

    private boolean isNeededBySites(PurgeWatermark watermark) {
        Row tombstone = chosenRow.row().orElseThrow();
        Optional<SharedKey> shared = leader.sharing(watermark).flatMap(sharing -> sharing.key(queue.key()));
        // A site that has become the home must remove the expired version that it has hidden.
        if (shared.flatMap(key -> key.expire(tombstone.state(), leader.wallClockMillis()))
                .isPresent()) {
            queue.expire();
        }
        return shared.filter(key -> !key.mayPurge(tombstone)).isPresent();
    }

    /** All new keys of the partition would inherit such an id, and reject correct ids as too old. */
    private boolean hasIdFromTheFuture(Row tombstone) {
        return tombstone.state().newestId().timeMillis() > leader.wallClockMillis();
    }

    private static <T> Future<T> postpone(String reason) {
        return Future.failedFuture(new ConsensusException(reason));
    }

    private Future<Void> readAllReplicas(boolean mayPush) {
        Map<Integer, Optional<Row>> responses = new TreeMap<>();
        ReplicaRequest read = proposer.readRequest(queue.key());
        long timeoutMillis = leader.env().probeTimeoutMillis();
        return RetryingRequest.send(proposer, proposer.replicas(), read, timeoutMillis, (worker, response) -> {
                    responses.put(worker, ((ReplicaResponse.Rows) response).first());
                    return isEnough(leader, WorkerSet.copyOf(responses.keySet()));
                })
                .compose(all -> requireTombstoneEverywhere(responses, mayPush));
    }

    /** A quorum is not enough: a replica that missed the tombstone could bring the deleted value back. */
    static boolean isEnough(Leader leader, WorkerSet answered) {
        return answered.containsAll(leader.proposer().replicas());
    }

    /**
     * A purge needs a ballot above the tombstone's, under which no row of the key was sent. Otherwise a delayed accept
     * could bring the key back (F12).
     */
    static boolean isAllowed(Leader leader, Bytes key, RowStamp tombstone) {
        boolean above = tombstone.ballot().isBelow(leader.ballot());
        boolean clean = !leader.sentKeys().mayContain(key);
        return above && clean;
    }

    /** Sends the tombstone to replicas that lack it, and then reads all replicas again. */
    private Future<Void> requireTombstoneEverywhere(Map<Integer, Optional<Row>> responses, boolean mayPush) {
        WorkerSet lagging = WorkerSet.empty();
        for (Map.Entry<Integer, Optional<Row>> response : responses.entrySet()) {
            Optional<RowStamp> stored = response.getValue().map(Row::stamp);
            if (stored.isPresent() && stored.get().isAbove(stamp)) {
                return postpone("a replica has a newer row than the tombstone");
            }
            lagging = stored.equals(Optional.of(stamp)) ? lagging : lagging.with(response.getKey());
        }
        if (lagging.isEmpty()) {
            return Future.succeededFuture();
        }
        return mayPush
                ? pushTombstone(lagging).compose(done -> readAllReplicas(false))
                : postpone("a replica did not store the tombstone");
    }

    private Future<Void> pushTombstone(WorkerSet workers) {
        ReplicaRequest accept =
                proposer.acceptRequest(queue.key(), chosenRow.row().orElseThrow());
        long timeoutMillis = leader.env().probeTimeoutMillis();
        return RetryingRequest.sendUntil(
                proposer, workers, accept, timeoutMillis, answered -> answered.containsAll(workers));
    }

    private Future<Void> raiseWatermark(Row tombstone) {
        // The watermark must cover the tombstone's operation ids first. Otherwise a retry could be applied twice (F13).
        return leader.raiseWatermark(watermark -> leader.sharing(watermark)
                .map(sharing -> sharing.covering(watermark, queue.key(), tombstone))
                .orElseGet(() -> watermark.covering(tombstone)));
    }

    private Future<Void> purge() {
        if (proposer.hasEnded()) {
            return postpone("the leadership has ended");
        }
        Row tombstone = chosenRow.row().orElseThrow();
        leader.env().listener().onPurge(proposer.partition(), proposer.ballot(), queue.key(), tombstone);
        chosenRow.onPurged();
        ReplicaRequest purge = new ReplicaRequest.Purge(proposer.partition(), proposer.ballot(), queue.key(), stamp);
        proposer.replicas().stream()
                .forEach(worker -> proposer.send(worker, purge).onSuccess(response -> {
                    if (worker == leader.env().self()) {
                        chosenRow.onPurgedLocally();
                    }
                }));
        return Future.succeededFuture();
    }

    /**
     * A Bloom filter of the keys for which rows were sent under the current ballot. A false positive only delays a
     * purge until the next ballot.
     */
    static final class SentKeyFilter {
        private static final int BITS = 1 << 13;

        private final BitSet keys = new BitSet();

        void add(Bytes key) {
            keys.set(index(key));
        }

        boolean mayContain(Bytes key) {
            return keys.get(index(key));
        }

        void clear() {
            keys.clear();
        }

        private static int index(Bytes key) {
            int hash = key.hashCode() * 0x9E3779B9;
            return (hash >>> 16 ^ hash) & BITS - 1;
        }
    }
}
