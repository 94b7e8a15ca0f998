package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;

/** Makes one replica store the chosen row of a key, by sending the row or by overwriting an orphan. */
final class KeyRepair {
    private static final ConsensusException UNREACHABLE = new ConsensusException("the replica is unreachable");
    private static final int MAX_LOCAL_ATTEMPTS = 3;

    private final Leader leader;
    private final Proposer proposer;
    private final int worker;

    KeyRepair(Leader leader, int worker) {
        this.leader = leader;
        this.proposer = leader.proposer();
        this.worker = worker;
    }

    /** Checks that the replica responds. Call this first, so that a frozen replica does not block the keys' queues. */
    Future<Void> probe() {
        if (proposer.env().client().isUnreachable(worker)) {
            return Future.failedFuture(UNREACHABLE);
        }
        ReplicaRequest confirm = proposer.confirmRequest();
        return RetryingRequest.sendToOne(
                        proposer, worker, confirm, leader.settings().times().prepareTimeoutMillis())
                .mapEmpty();
    }

    /** Returns a comparison with the leader's own replica, which repairs each key that differs. */
    ReplicaComparison comparison() {
        return new ReplicaComparison(leader, proposer, WorkerSet.of(leader.env().self(), worker), this::repair);
    }

    Proposer proposer() {
        return proposer;
    }

    Future<Void> repair(Bytes key) {
        KeyQueue queue = leader.cache().get(key);
        // Both the read and the repair run in the key's queue. Otherwise the repair could race with a write (F6), or
        // act on an outdated read (F16).
        return queue.enqueue(
                () -> queue.ensureKnown().compose(known -> read(key)).compose(stored -> reconcile(queue, stored)));
    }

    private Future<Optional<Row>> read(Bytes key) {
        ReplicaRequest read = proposer.readRequest(key);
        return RetryingRequest.sendToOne(proposer, worker, read, leader.env().probeTimeoutMillis())
                .map(response -> ((ReplicaResponse.Rows) response).first());
    }

    private Future<Void> reconcile(KeyQueue queue, Optional<Row> stored) {
        if (isChosenRow(queue, stored)) {
            return Future.succeededFuture();
        }
        if (isAboveChosenRow(queue, stored)) {
            boolean ownBallot = stored.get().stamp().ballot().equals(proposer.ballot());
            return ownBallot ? Future.succeededFuture() : queue.overwriteOrphan();
        }
        return push(queue, queue.chosenRow().row().orElseThrow());
    }

    private Future<Void> push(KeyQueue queue, Row row) {
        leader.sentKeys().add(queue.key());
        ReplicaRequest accept = proposer.acceptRequest(queue.key(), row);
        return RetryingRequest.sendToOne(proposer, worker, accept, leader.env().probeTimeoutMillis())
                .mapEmpty();
    }

    /** Repairs the leader's own replica and marks the row as stored locally. Must run as a task in the key's queue. */
    static Future<Void> repairLocalReplica(Leader leader, KeyQueue queue) {
        return repairLocalReplica(leader, queue, 1);
    }

    private static Future<Void> repairLocalReplica(Leader leader, KeyQueue queue, int attempt) {
        if (queue.chosenRow().isStoredLocally()) {
            return Future.succeededFuture();
        }
        if (attempt > MAX_LOCAL_ATTEMPTS) {
            return Future.failedFuture(new ConsensusException("the local replica did not store the chosen row"));
        }
        return sendLocally(leader, leader.proposer().readRequest(queue.key()))
                .compose(response -> reconcileLocally(leader, queue, ((ReplicaResponse.Rows) response).first()))
                .compose(done -> repairLocalReplica(leader, queue, attempt + 1));
    }

    private static Future<Void> reconcileLocally(Leader leader, KeyQueue queue, Optional<Row> local) {
        if (isChosenRow(queue, local)) {
            queue.chosenRow().markStoredLocally();
            return Future.succeededFuture();
        }
        if (isAboveChosenRow(queue, local)) {
            return queue.overwriteOrphan();
        }
        Row row = queue.chosenRow().row().orElseThrow();
        leader.sentKeys().add(queue.key());
        ReplicaRequest accept = leader.proposer().acceptRequest(queue.key(), row);
        return sendLocally(leader, accept).map(response -> {
            boolean stored = ((ReplicaResponse.Accepted) response).stored().get(0);
            queue.chosenRow().onLocalAccept(row, stored);
            return null;
        });
    }

    private static Future<ReplicaResponse> sendLocally(Leader leader, ReplicaRequest request) {
        long timeoutMillis = leader.settings().times().quorumTimeoutMillis();
        return RetryingRequest.sendToOne(leader.proposer(), leader.env().self(), request, timeoutMillis);
    }

    private static boolean isChosenRow(KeyQueue queue, Optional<Row> stored) {
        return stored.map(Row::stamp).equals(queue.chosenRow().row().map(Row::stamp));
    }

    private static boolean isAboveChosenRow(KeyQueue queue, Optional<Row> stored) {
        Optional<RowStamp> chosen = queue.chosenRow().row().map(Row::stamp);
        return stored.isPresent() && (chosen.isEmpty() || stored.get().stamp().isAbove(chosen.get()));
    }
}
