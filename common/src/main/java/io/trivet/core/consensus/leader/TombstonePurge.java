package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Makes every member forget a tombstone, in the key's turn:
 *
 * <ol>
 *   <li>the tombstone's ballot is below the leader's, and under the leader's nothing else of the key was sent;
 *   <li>every member, not a quorum, promised the leader's ballot and holds exactly this stamp, read after the last
 *       push;
 *   <li>the row's ids and clock go into the floor, through the protocol;
 *   <li>then each member is told to forget it. One that does not hear of it holds an orphan, which is buried again.
 * </ol>
 */
final class TombstonePurge {
    private final Leader leader;
    private final Proposer proposer;
    private final KeyQueue queue;
    private final ChosenRow chosenRow;
    private final Stamp stamp;

    TombstonePurge(Leader leader, KeyQueue queue, Stamp stamp) {
        this.leader = leader;
        this.proposer = leader.proposer();
        this.queue = queue;
        this.chosenRow = queue.chosenRow();
        this.stamp = stamp;
    }

    Future<Void> run() {
        return queue.enqueue(() -> queue.ensureKnown()
                .compose(known -> isStillPurgeable() ? readAllReplicas(true) : postpone("the key has come back"))
                .compose(all -> raiseWatermark(chosenRow.row().orElseThrow()))
                .compose(raised -> purge()));
    }

    private boolean isStillPurgeable() {
        boolean same = chosenRow
                .row()
                .filter(row -> row.isTombstone() && row.stamp().equals(stamp))
                .isPresent();
        return same && !proposer.hasEnded() && isAllowed(leader, queue.key(), stamp);
    }

    private static Future<Void> postpone(String reason) {
        return Future.failedFuture(new ConsensusException(reason));
    }

    private Future<Void> readAllReplicas(boolean mayPush) {
        Map<Integer, Optional<Row>> responses = new TreeMap<>();
        ReplicaRequest read = proposer.readRequest(queue.key());
        long timeoutMillis = leader.settings().times().probeTimeoutMillis();
        return RetryingRequest.send(proposer, proposer.replicas(), read, timeoutMillis, (worker, response) -> {
                    responses.put(
                            worker, ((ReplicaResponse.Rows) response).rows().get(0));
                    return isEnough(leader, WorkerSet.copyOf(responses.keySet()));
                })
                .compose(all -> requireTombstoneEverywhere(responses, mayPush));
    }

    /** Every member has to have answered, not a quorum. */
    static boolean isEnough(Leader leader, WorkerSet answered) {
        return answered.containsAll(leader.proposer().replicas());
    }

    /**
     * A purge needs a ballot above the tombstone's, under which no row of the key was sent. Otherwise a delayed accept
     * could bring the key back.
     */
    static boolean isAllowed(Leader leader, Bytes key, Stamp tombstone) {
        boolean above = tombstone.ballot().isBelow(leader.ballot());
        boolean clean = !leader.sentKeys().mayContain(key);
        return above && clean;
    }

    /** Those that hold less get the tombstone, as it is, and are then read again. */
    private Future<Void> requireTombstoneEverywhere(Map<Integer, Optional<Row>> responses, boolean mayPush) {
        WorkerSet lagging = WorkerSet.empty();
        for (Map.Entry<Integer, Optional<Row>> response : responses.entrySet()) {
            Optional<Stamp> stored = response.getValue().map(Row::stamp);
            if (stored.isPresent() && stored.get().isAbove(stamp)) {
                return postpone("a member holds more than the tombstone");
            }
            lagging = stored.equals(Optional.of(stamp)) ? lagging : lagging.with(response.getKey());
        }
        if (lagging.isEmpty()) {
            return Future.succeededFuture();
        }
        return mayPush
                ? pushTombstone(lagging).compose(done -> readAllReplicas(false))
                : postpone("a member does not take the tombstone");
    }

    private Future<Void> pushTombstone(WorkerSet workers) {
        ReplicaRequest accept =
                proposer.acceptRequest(queue.key(), chosenRow.row().orElseThrow());
        long timeoutMillis = leader.settings().times().probeTimeoutMillis();
        return RetryingRequest.sendUntil(
                proposer, workers, accept, timeoutMillis, answered -> answered.containsAll(workers));
    }

    private Future<Void> raiseWatermark(Row tombstone) {
        // The watermark must cover the tombstone's operation ids first. Otherwise a retry could be applied twice (F13).
        KeyQueue watermark = leader.cache().get(PurgeWatermark.KEY);
        return watermark.enqueue(() -> watermark.ensureKnown().compose(known -> {
            Optional<Row> before = watermark.chosenRow().row();
            PurgeWatermark present = PurgeWatermark.of(before);
            PurgeWatermark raised = present.covering(tombstone);
            if (raised.equals(present)) {
                return Future.succeededFuture();
            }
            long step = before.map(row -> row.stamp().step()).orElse(0L) + 1;
            Stamp next = new Stamp(leader.proposer().ballot(), step);
            return watermark.propose(new Row(next, raised.toState(leader.wallClockMillis())), "floor");
        }));
    }

    private Future<Void> purge() {
        if (proposer.hasEnded()) {
            return postpone("the leadership is over");
        }
        leader.env()
                .listener()
                .onPurge(
                        proposer.partition(),
                        proposer.ballot(),
                        queue.key(),
                        chosenRow.row().orElseThrow());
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
}
