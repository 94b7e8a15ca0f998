package io.trivet.core.consensus.maintenance;

import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.election.RetryingRequest;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.tracking.SentKeyFilter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;

/** Makes one replica store the chosen row of a key, by sending the row or by overwriting an orphan. */
final class KeyRepair {
    private static final ConsensusException UNREACHABLE = new ConsensusException("the replica is unreachable");

    private final Leadership leadership;
    private final KeyCache cache;
    private final SentKeyFilter sentKeys;
    private final Proposer proposer;
    private final int worker;

    KeyRepair(Leadership leadership, KeyCache cache, SentKeyFilter sentKeys, int worker) {
        this.leadership = leadership;
        this.cache = cache;
        this.sentKeys = sentKeys;
        this.proposer = leadership.proposer();
        this.worker = worker;
    }

    /** Checks that the replica responds. Call this first, so that a frozen replica does not block the keys' queues. */
    Future<Void> probe() {
        if (proposer.env().client().isUnreachable(worker)) {
            return Future.failedFuture(UNREACHABLE);
        }
        ReplicaRequest confirm = proposer.confirmRequest();
        return RetryingRequest.sendToOne(
                        proposer, worker, confirm, leadership.env().prepareTimeoutMillis())
                .mapEmpty();
    }

    /** Returns a comparison with the leader's own replica, which repairs each key that differs. */
    ReplicaComparison comparison(ScanThrottle throttle) {
        return new ReplicaComparison(
                leadership, throttle, proposer, WorkerSet.of(leadership.env().self(), worker), this::repair);
    }

    Proposer proposer() {
        return proposer;
    }

    Future<Void> repair(Bytes key) {
        KeyQueue queue = cache.get(key);
        // Both the read and the repair run in the key's queue. Otherwise the repair could race with a write (F6), or
        // act on an outdated read (F16).
        return queue.enqueue(
                () -> queue.ensureKnown().compose(known -> read(key)).compose(stored -> reconcile(queue, stored)));
    }

    private Future<Optional<Row>> read(Bytes key) {
        ReplicaRequest read = proposer.readRequest(key);
        return RetryingRequest.sendToOne(
                        proposer, worker, read, leadership.env().probeTimeoutMillis())
                .map(response -> ((ReplicaResponse.Rows) response).first());
    }

    private Future<Void> reconcile(KeyQueue queue, Optional<Row> stored) {
        if (queue.chosenRow().isSameAs(stored)) {
            return Future.succeededFuture();
        }
        if (queue.chosenRow().isBelow(stored)) {
            boolean ownBallot = stored.get().stamp().ballot().equals(proposer.ballot());
            return ownBallot ? Future.succeededFuture() : queue.overwriteOrphan();
        }
        return push(queue, queue.chosenRow().row().orElseThrow());
    }

    private Future<Void> push(KeyQueue queue, Row row) {
        sentKeys.add(queue.key());
        ReplicaRequest accept = proposer.acceptRequest(queue.key(), row);
        return RetryingRequest.sendToOne(
                        proposer, worker, accept, leadership.env().probeTimeoutMillis())
                .mapEmpty();
    }
}
