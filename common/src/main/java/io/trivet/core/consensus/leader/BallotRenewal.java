package io.trivet.core.consensus.leader;

import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Optional;

/**
 * A leader that prepares again, for a new config or to purge. It holds still, prepares, and keeps what it knows if
 * every member of a quorum, itself among them, had promised its former ballot last: a ballot in between would have
 * needed a promise from one of them.
 */
final class BallotRenewal {
    private final Leader leader;

    BallotRenewal(Leader leader) {
        this.leader = leader;
    }

    /** Completes when it leads under a new ballot; fails when it goes on under the old one, or not at all. */
    Future<Void> renew(PartitionConfig config) {
        if (leader.hasEnded() || leader.isPaused()) {
            return Future.failedFuture(new ConsensusException("not leading now"));
        }
        Promise<Void> idle = Promise.promise();
        leader.pause(idle::tryComplete);
        leader.env().scheduler().schedule(leader.settings().times().prepareTimeoutMillis(), () -> {
            if (idle.tryFail("steps under way did not end in time")) {
                leader.resume();
            }
        });
        return idle.future().compose(done -> prepare(config));
    }

    private Future<Void> prepare(PartitionConfig config) {
        if (leader.hasEnded()) {
            return Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);
        }
        Optional<Ballot> ballot = leader.ballots().next(config);
        if (ballot.isEmpty()) {
            leader.env().listener().onRoundsExhausted(leader.proposer().partition());
            leader.resume();
            return Future.failedFuture(new ConsensusException("the rounds of the epoch have run out"));
        }
        Ballot former = leader.proposer().ballot();
        Proposer proposer = leader.replaceProposer(config, ballot.get());
        return Preparation.of(proposer)
                .onFailure(cause -> leader.resign("could not prepare again: " + cause.getMessage()))
                .map(promises -> {
                    finish(proposer, former, promises);
                    return null;
                });
    }

    private void finish(Proposer proposer, Ballot former, Map<Integer, Ballot> promises) {
        if (proposer.hasEnded()) {
            return;
        }
        WorkerSet uninterrupted = WorkerSet.empty();
        for (Map.Entry<Integer, Ballot> promise : promises.entrySet()) {
            uninterrupted = promise.getValue().equals(former) ? uninterrupted.with(promise.getKey()) : uninterrupted;
        }
        boolean own = !leader.env().hasAcceptor()
                || uninterrupted.contains(leader.env().self());
        boolean wiped = proposer.config().isJoining(leader.env().self())
                && proposer.config().epoch() > former.epoch();
        // The cache is valid only if no other ballot came in between (R15). A leader that joins in this epoch has
        // also just wiped the rows that its cache relied on.
        boolean kept = !wiped && own && proposer.isQuorum(uninterrupted);
        if (!kept) {
            leader.invalidateCache();
        }
        leader.env().listener().onBallotRenewed(proposer.partition(), former, proposer.ballot(), kept);
        leader.env().listener().onElected(proposer.partition(), proposer.ballot(), proposer.config());
        leader.resume();
    }
}
