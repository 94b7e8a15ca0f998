package io.trivet.core.consensus.key;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.tracking.SentRows;
import io.trivet.core.data.Row;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;

/**
 * Paxos phase two: sends a new row to all replicas until a quorum has stored it. Replicas that have not stored the row
 * by the next timer are recorded in {@link SentRows#missed}.
 *
 * <p>A round is never abandoned: either the row is chosen or the leadership ends. Otherwise the leader could use the
 * same stamp for a different row (rule finish-every-write).
 */
final class AcceptRound {
    private final Leadership leadership;
    private final SentRows sent;
    private final Proposer proposer;
    private final KeyQueue queue;
    private final Row row;

    /** One object for all resends. The client recognizes it, and does not repeat it to a replica that is only slow. */
    private final ReplicaRequest.Accept accept;

    private final Promise<Void> chosen = Promise.promise();
    private WorkerSet stored = WorkerSet.empty();
    private Scheduler.Cancellable timer = () -> {};
    private boolean missesRecorded;
    private boolean ended;
    private int settlingRound;

    AcceptRound(Leadership leadership, SentRows sent, KeyQueue queue, Row row) {
        this.leadership = leadership;
        this.sent = sent;
        this.proposer = leadership.proposer();
        this.queue = queue;
        this.row = row;
        this.accept = proposer.acceptRequest(queue.key(), row);
    }

    Future<Void> start(String reason) {
        leadership.env().listener().onProposed(proposer.partition(), queue.key(), row, reason);
        if (!raisesStamp()) {
            queue.chosenRow().onViolation("was about to store the stamp " + row.stamp());
            return Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);
        }
        settlingRound = sent.unsettled().onWriteStarted();
        sent.observers().onSent(queue.key(), row);
        sendToMissing(
                leadership.timeLimits().firstResendMillis(accept, proposer.replicas()),
                leadership.nowMillis() + leadership.timeLimits().timeoutMillis(accept));
        return chosen.future();
    }

    /** A self-check: a new row has the leader's ballot, and a higher stamp than the row that it replaces. */
    boolean raisesStamp() {
        ChosenRow before = queue.chosenRow();
        // Only a forged message brings a stamp that a leader cannot exceed, and no message may fail a self-check.
        boolean forged = before.stamp().ballot().isAbove(proposer.ballot())
                || row.stamp().step() < 0;
        return row.stamp().ballot().equals(proposer.ballot())
                && (row.stamp().isAbove(before.stamp())
                        || forged
                        || row.equals(before.row().orElse(null)));
    }

    private void sendToMissing(long delayMillis, long deadlineMillis) {
        for (int i = 0; i < proposer.replicas().size(); i++) {
            int worker = proposer.replicas().get(i);
            if (!stored.contains(worker)) {
                proposer.sendOnce(worker, accept).onSuccess(accepted -> onAccepted(worker, accepted));
            }
        }
        timer = leadership.env().scheduler().schedule(delayMillis, () -> onTimer(delayMillis, deadlineMillis));
    }

    private void onTimer(long delayMillis, long deadlineMillis) {
        if (isChosen()) {
            recordMissedWrites();
            end();
        } else if (proposer.hasEnded()) {
            giveUp();
        } else if (leadership.nowMillis() >= deadlineMillis) {
            leadership.resign("no quorum stored a write in time");
            giveUp();
        } else {
            sendToMissing(leadership.timeLimits().nextResendMillis(delayMillis), deadlineMillis);
        }
    }

    /** The task that waits for this round may hold memory of the lane, which outlives the leadership. */
    private void giveUp() {
        end();
        chosen.tryFail(new ConsensusException("the leadership ended before the row was chosen"));
    }

    private void recordMissedWrites() {
        missesRecorded = true;
        for (int i = 0; i < proposer.replicas().size(); i++) {
            int worker = proposer.replicas().get(i);
            if (!stored.contains(worker)) {
                sent.missed().add(worker, queue.key(), row.stamp());
            }
        }
    }

    private void onAccepted(int worker, ReplicaResponse.Accepted response) {
        boolean storedNow = response.stored().get(0);
        if (storedNow) {
            stored = stored.with(worker);
            if (missesRecorded) {
                sent.missed().remove(worker, queue.key(), row.stamp());
            }
        }
        if (worker == leadership.env().self()) {
            queue.chosenRow().onLocalAccept(row, storedNow);
        }
        if (!isChosen() && proposer.isQuorum(stored)) {
            if (!queue.chosenRow().hasNoVisibleChange(row.state())) {
                leadership.env().listener().onChosen(proposer.partition(), proposer.ballot(), queue.key(), row);
            }
            sent.observers().onReplacing(queue.key(), row);
            queue.chosenRow()
                    .learn(Optional.of(row), stored.contains(leadership.env().self()));
            sent.observers().onChosen(queue.key(), row);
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
            sent.unsettled().onWriteEnded(settlingRound);
        }
    }

    private boolean isChosen() {
        return chosen.future().succeeded();
    }
}
