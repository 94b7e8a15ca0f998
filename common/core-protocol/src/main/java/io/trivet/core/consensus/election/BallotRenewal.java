package io.trivet.core.consensus.election;

import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Optional;

/**
 * Moves a leader to a higher ballot, for a new config or before a purge, and keeps its cache if that is safe.
 *
 * <p>The cache is valid only if no other leader was elected in between (rule keep-cache-only-if-uninterrupted). That is
 * certain if a quorum, including the local replica, last promised our former ballot. Any other leader would have needed
 * a promise from that quorum.
 */
record BallotRenewal(Leadership leadership, BallotGenerator ballots) {
    /** After a failure, the leader either continues under its former ballot or has resigned. */
    Future<Void> renew(PartitionConfig config) {
        if (leadership.hasEnded() || leadership.isPaused()) {
            return Future.failedFuture(new ConsensusException("the leader is paused or has resigned"));
        }
        Promise<Void> idle = Promise.promise();
        leadership.pause(idle::tryComplete);
        leadership.env().scheduler().schedule(leadership.timeLimits().electionMillis(), () -> {
            if (idle.tryFail("running operations did not finish in time")) {
                leadership.resume();
            }
        });
        return idle.future().compose(done -> prepare(config));
    }

    private Future<Void> prepare(PartitionConfig config) {
        if (leadership.hasEnded()) {
            return Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);
        }
        Optional<Ballot> ballot = ballots.next(config);
        if (ballot.isEmpty()) {
            leadership.env().listener().onRoundsExhausted(leadership.partition());
            leadership.resume();
            return Future.failedFuture(new ConsensusException("the epoch has no ballot rounds left"));
        }
        Ballot former = leadership.proposer().ballot();
        Proposer proposer = leadership.replaceProposer(config, ballot.get());
        return proposer.prepare()
                .onFailure(cause -> leadership.resign("the ballot renewal failed: " + cause.getMessage()))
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
            if (promise.getValue().equals(former)) {
                uninterrupted = uninterrupted.with(promise.getKey());
            }
        }
        boolean own = !leadership.env().hasAcceptor()
                || uninterrupted.contains(leadership.env().self());
        boolean wiped = proposer.config().isJoining(leadership.env().self())
                && proposer.config().epoch() > former.epoch();
        // A leader that joins in this epoch has just wiped the rows that its cache relied on.
        boolean kept = !wiped && own && proposer.isQuorum(uninterrupted);
        if (!kept) {
            leadership.onInterrupted();
        }
        leadership.env().listener().onBallotRenewed(proposer.partition(), former, proposer.ballot(), kept);
        leadership.env().listener().onElected(proposer.partition(), proposer.ballot(), proposer.config());
        leadership.resume();
    }
}
