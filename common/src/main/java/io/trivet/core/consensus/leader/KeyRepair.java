package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Makes a member hold what is known of a key. Whatever pointed to the key, the member is asked for it again in the
 * key's turn, when no step of the key is under way: so an answer that was overtaken is never acted upon.
 */
final class KeyRepair {
    private static final ConsensusException UNREACHABLE = new ConsensusException("the member is away");

    private final Leader leader;
    private final Proposer proposer;
    private final int worker;

    KeyRepair(Leader leader, int worker) {
        this.leader = leader;
        this.proposer = leader.proposer();
        this.worker = worker;
    }

    /** Whether the member answers at all: a key's turn must not be spent on waiting for one that is frozen. */
    Future<Void> probe() {
        if (proposer.env().client().isUnreachable(worker)) {
            return Future.failedFuture(UNREACHABLE);
        }
        ReplicaRequest confirm = proposer.confirmRequest();
        return RetryingRequest.sendToOne(
                        proposer, worker, confirm, leader.settings().times().prepareTimeoutMillis())
                .mapEmpty();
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
                .map(response -> ((ReplicaResponse.Rows) response).rows().get(0));
    }

    private Future<Void> reconcile(KeyQueue queue, Optional<Row> stored) {
        Optional<Stamp> held = stored.map(Row::stamp);
        Optional<Stamp> known = queue.chosenRow().row().map(Row::stamp);
        if (held.equals(known)) {
            return Future.succeededFuture();
        }
        boolean above = held.isPresent() && (known.isEmpty() || held.get().isAbove(known.get()));
        if (above) {
            boolean own = held.get().ballot().equals(proposer.ballot());
            return own ? Future.succeededFuture() : queue.overwriteOrphan(stored.get());
        }
        return push(queue, queue.chosenRow().row().orElseThrow());
    }

    private Future<Void> push(KeyQueue queue, Row row) {
        leader.sentKeys().add(queue.key());
        ReplicaRequest accept = proposer.acceptRequest(queue.key(), row);
        return RetryingRequest.sendToOne(proposer, worker, accept, leader.env().probeTimeoutMillis())
                .mapEmpty();
    }
}
