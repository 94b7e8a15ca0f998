package io.trivet.core.consensus.leader;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Row;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;

/**
 * Paxos phase two: sends a new row to all replicas until a quorum has stored it. Replicas that have not stored the row
 * by the next timer are recorded in {@link MissedWrites}.
 *
 * <p>A round is never abandoned: either the row is chosen or the leadership ends. Otherwise the leader could use the
 * same stamp for a different row (F6).
 */
final class AcceptRound {
    private final Leader leader;
    private final Proposer proposer;
    private final KeyQueue queue;
    private final Row row;
    private final Promise<Void> chosen = Promise.promise();
    private WorkerSet stored = WorkerSet.empty();
    private Scheduler.Cancellable timer = () -> {};
    private boolean storedLocally;
    private boolean missesRecorded;
    private boolean ended;
    private int settlementRound;

    AcceptRound(Leader leader, KeyQueue queue, Row row) {
        this.leader = leader;
        this.proposer = leader.proposer();
        this.queue = queue;
        this.row = row;
    }

    Future<Void> start(String reason) {
        leader.env().listener().onProposed(proposer.partition(), queue.key(), row, reason);
        leader.sentKeys().add(queue.key());
        settlementRound = leader.settlement().onWriteStarted();
        leader.observers().onSent(queue.key(), row);
        sendToMissing(
                leader.env().resendMillis(proposer.replicas()),
                leader.nowMillis() + leader.settings().times().quorumTimeoutMillis());
        return chosen.future();
    }

    private void sendToMissing(long delayMillis, long deadlineMillis) {
        ReplicaRequest accept = proposer.acceptRequest(queue.key(), row);
        for (int i = 0; i < proposer.replicas().size(); i++) {
            int worker = proposer.replicas().get(i);
            if (!stored.contains(worker)) {
                proposer.send(worker, accept)
                        .onSuccess(response -> onAccepted(worker, (ReplicaResponse.Accepted) response));
            }
        }
        timer = leader.env().scheduler().schedule(delayMillis, () -> onTimer(delayMillis, deadlineMillis));
    }

    private void onTimer(long delayMillis, long deadlineMillis) {
        if (isChosen()) {
            recordMissedWrites();
            end();
        } else if (proposer.hasEnded()) {
            end();
            chosen.tryFail(new ConsensusException("the leadership ended before the row was chosen"));
        } else if (leader.nowMillis() >= deadlineMillis) {
            leader.resign("no quorum stored a write in time");
        } else {
            sendToMissing(Math.min(2 * delayMillis, leader.settings().times().maxResendMillis()), deadlineMillis);
        }
    }

    private void recordMissedWrites() {
        missesRecorded = true;
        for (int i = 0; i < proposer.replicas().size(); i++) {
            int worker = proposer.replicas().get(i);
            if (!stored.contains(worker)) {
                leader.missedWrites().add(worker, queue.key(), row.stamp());
            }
        }
    }

    private void onAccepted(int worker, ReplicaResponse.Accepted response) {
        boolean storedNow = response.stored().get(0);
        if (storedNow) {
            stored = stored.with(worker);
            if (missesRecorded) {
                leader.missedWrites().remove(worker, queue.key(), row.stamp());
            }
        }
        if (worker == leader.env().self()) {
            storedLocally |= storedNow;
            queue.chosenRow().onLocalAccept(row, storedNow);
        }
        if (!isChosen() && proposer.isQuorum(stored)) {
            if (!queue.chosenRow().differsOnlyInIntent(row.state())) {
                leader.env().listener().onChosen(proposer.partition(), proposer.ballot(), queue.key(), row);
            }
            queue.chosenRow().learn(Optional.of(row), storedLocally);
            leader.observers().onChosen(queue.key(), row);
            chosen.tryComplete();
        }
        if (stored.size() == proposer.replicas().size()) {
            // The timer would keep every row in memory long enough for the garbage collector to copy it.
            timer.cancel();
            end();
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            leader.settlement().onWriteEnded(settlementRound);
        }
    }

    private boolean isChosen() {
        return chosen.future().succeeded();
    }
}
