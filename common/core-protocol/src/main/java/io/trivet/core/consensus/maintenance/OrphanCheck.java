package io.trivet.core.consensus.maintenance;

import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.election.RetryingRequest;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds out why a replica stores a newer row than the one that its leader knows (D1). Either that row was never chosen,
 * or the leader's disk has lost it. Only the other voters can tell, because a chosen row is on a majority of them.
 */
final class OrphanCheck {
    enum Finding {
        /** A majority of the voters has no newer row than the leader. */
        ORPHAN,
        /** The newer row was chosen. */
        LEADER_DAMAGED,
        /** Too few voters have answered. */
        IN_DOUBT
    }

    private final Proposer proposer;
    private final KeyQueue queue;
    private final PurgeWatermark watermark;
    private final List<Row> newerRows = new ArrayList<>();
    private WorkerSet agreeing;
    private WorkerSet newer = WorkerSet.empty();

    OrphanCheck(Proposer proposer, KeyQueue queue, PurgeWatermark watermark) {
        this.proposer = proposer;
        this.queue = queue;
        this.watermark = watermark;
        this.agreeing = WorkerSet.of(proposer.env().self());
    }

    /** Must run in the task of the key's queue that has read the worker's row. Never fails. */
    Future<Finding> run(int worker, Row stored) {
        // The leader has written this row itself, and it never abandons a write.
        if (stored.stamp().ballot().equals(proposer.ballot())) {
            return Future.succeededFuture(Finding.LEADER_DAMAGED);
        }
        count(worker, Optional.of(stored));
        WorkerSet others = WorkerSet.of(proposer.config().voters().minus(agreeing).minus(newer).stream()
                .filter(voter -> !proposer.env().client().isUnreachable(voter))
                .toArray());
        if (finding() != Finding.IN_DOUBT || others.isEmpty()) {
            return Future.succeededFuture(finding());
        }
        ReplicaRequest read = proposer.readRequest(queue.key());
        // A replica change does not ask again, so it gives a busy voter more time.
        long timeoutMillis = proposer.config().isJoint()
                ? proposer.env().prepareTimeoutMillis()
                : proposer.env().probeTimeoutMillis();
        return RetryingRequest.send(proposer, others, read, timeoutMillis, (voter, response) -> {
                    count(voter, ((ReplicaResponse.Rows) response).first());
                    return finding() != Finding.IN_DOUBT;
                })
                .map(enough -> finding())
                .otherwise(Finding.IN_DOUBT);
    }

    /** Returns the newest of the rows in doubt. It is empty if the replicas have only missed a purge. */
    Optional<Row> newestRow() {
        return newerRows.stream().max(Comparator.comparing(Row::stamp));
    }

    private void count(int worker, Optional<Row> stored) {
        // A purge is sent only once, so even a majority can keep the tombstone.
        boolean missedPurge = queue.chosenRow().row().isEmpty()
                && stored.filter(watermark::covers).isPresent();
        if (queue.chosenRow().isBelow(stored) && !missedPurge) {
            newer = newer.with(worker);
            newerRows.add(stored.orElseThrow());
        } else {
            agreeing = agreeing.with(worker);
        }
    }

    /** Joining replicas do not count, because they have their rows from the leader. */
    private Finding finding() {
        return switch (new Quorum.Majority(proposer.config().voters()).verdict(agreeing, newer)) {
            case WON -> Finding.ORPHAN;
            case LOST -> Finding.LEADER_DAMAGED;
            case PENDING -> Finding.IN_DOUBT;
        };
    }
}
