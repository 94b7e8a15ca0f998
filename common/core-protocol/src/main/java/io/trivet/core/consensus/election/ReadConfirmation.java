package io.trivet.core.consensus.election;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Makes reads linearizable by checking with a quorum that the leader's ballot is still current, like Raft's ReadIndex.
 * A newer leader would need a promise from a replica of that quorum. Reads that arrive before the next round starts
 * share its confirmation.
 */
public final class ReadConfirmation {
    private final Leadership leadership;
    private final ReadConfirmationBatcher batcher;
    private final Set<Promise<Void>> inFlight = new LinkedHashSet<>();
    private Promise<Void> next = Promise.promise();
    private boolean requested;

    public ReadConfirmation(Leadership leadership, ReadConfirmationBatcher batcher) {
        this.leadership = leadership;
        this.batcher = batcher;
    }

    /** Succeeds when a quorum, asked after this call, has confirmed the ballot. */
    public Future<Void> request() {
        if (leadership.hasEnded()) {
            return Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);
        }
        // Never join a round that is in flight. Its responses may be older than this read.
        if (!requested) {
            requested = true;
            batcher.add(this);
        }
        return next.future();
    }

    /** Schedules the confirmation for reads that arrived during a pause. */
    public void resume() {
        if (requested) {
            batcher.add(this);
        }
    }

    /** Returns this leader's vote for the round that starts now, if it takes part. */
    Optional<Vote> startVote() {
        // During a ballot renewal, replicas confirm the new ballot before we learn whether another leader came between.
        if (!requested || leadership.isPaused()) {
            return Optional.empty();
        }
        Promise<Void> confirmation = next;
        requested = false;
        next = Promise.promise();
        inFlight.add(confirmation);
        leadership.runningWork().confirmationStarted();
        confirmation.future().onComplete(result -> {
            inFlight.remove(confirmation);
            leadership.runningWork().confirmationFinished();
        });
        return Optional.of(new Vote(leadership.proposer(), confirmation));
    }

    public void failAll() {
        List<Promise<Void>> all = new ArrayList<>(inFlight);
        all.add(next);
        requested = false;
        next = Promise.promise();
        all.forEach(confirmation -> confirmation.tryFail(ConsensusException.LEADERSHIP_ENDED));
    }

    /** Counts the replicas that have confirmed one leader's ballot in one round. */
    static final class Vote {
        private static final ConsensusException TIMED_OUT =
                new ConsensusException("too few replicas confirmed in time");

        private final Proposer proposer;
        private final Promise<Void> won;
        private WorkerSet confirmed = WorkerSet.empty();

        Vote(Proposer proposer, Promise<Void> won) {
            this.proposer = proposer;
            this.won = won;
        }

        Proposer proposer() {
            return proposer;
        }

        WorkerSet missing() {
            return proposer.replicas().minus(confirmed);
        }

        void onResponse(int worker, ReplicaRequest.Confirm confirm, ReplicaResponse response) {
            if (!isDone() && proposer.onResponse(worker, confirm, response).succeeded()) {
                confirmed = confirmed.with(worker);
                if (proposer.isQuorum(confirmed)) {
                    won.tryComplete();
                }
            }
        }

        void failIfEndedOr(boolean timedOut) {
            if (proposer.hasEnded()) {
                won.tryFail(ConsensusException.LEADERSHIP_ENDED);
            } else if (timedOut) {
                won.tryFail(TIMED_OUT);
            }
        }

        boolean isDone() {
            return won.future().isComplete();
        }
    }
}
