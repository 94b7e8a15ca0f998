package io.trivet.core.consensus.election;

import io.trivet.core.Scheduler.Cancellable;
import io.trivet.core.consensus.election.ReadConfirmation.Vote;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.topology.RoundTrips;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Combines the {@link ReadConfirmation}s of all leaders in a lane into shared requests. New confirmations collect while
 * a round is in flight, so batches grow with the load.
 */
public final class ReadConfirmationBatcher {
    private final ReplicaEnvironment env;
    private final QuorumSelector selector;
    private Set<ReadConfirmation> waiting = new LinkedHashSet<>();
    private boolean scheduled;
    private boolean roundInFlight;

    public ReadConfirmationBatcher(ReplicaEnvironment env) {
        this.env = env;
        this.selector = new QuorumSelector(env);
    }

    /** Includes the leader in the next round. */
    void add(ReadConfirmation leader) {
        waiting.add(leader);
        scheduleRound();
    }

    private void scheduleRound() {
        if (!scheduled && !roundInFlight && !waiting.isEmpty()) {
            scheduled = true;
            env.scheduler().runAtEndOfTurn(this::startRound);
        }
    }

    private void startRound() {
        scheduled = false;
        Set<ReadConfirmation> leaders = waiting;
        waiting = new LinkedHashSet<>();
        List<Vote> votes = new ArrayList<>(leaders.size());
        leaders.forEach(leader -> leader.startVote().ifPresent(votes::add));
        if (!votes.isEmpty()) {
            roundInFlight = true;
            new Round(env, selector, votes).start().onComplete(answered -> {
                roundInFlight = false;
                scheduleRound();
            });
        }
    }

    /**
     * Picks the minimal quorum to ask first: the leader and the nearest replicas. Among equally near replicas, those
     * that follow the leader by number come first, which concentrates requests on few workers. Slow replicas are
     * skipped for a while.
     */
    static final class QuorumSelector {
        private static final long SKIP_SLOW_MILLIS = 1_000;
        private static final int NONE = -1;

        private final ReplicaEnvironment env;
        private WorkerSet slow = WorkerSet.empty();
        private long skipUntilMillis;

        QuorumSelector(ReplicaEnvironment env) {
            this.env = env;
        }

        /** Returns all replicas if every quorum includes a slow replica. */
        WorkerSet select(Proposer proposer) {
            if (env.scheduler().nowMillis() >= skipUntilMillis) {
                slow = WorkerSet.empty();
            }
            WorkerSet replicas = proposer.replicas();
            // A slow replica nearby may still answer before a distant one.
            if (!slow.isEmpty() && env.client().health().roundTrips().longestMillis() > 0) {
                return replicas;
            }
            int self = env.self();
            int start = 0;
            while (start < replicas.size() && replicas.get(start) < self) {
                start++;
            }
            WorkerSet selected = WorkerSet.empty();
            while (!proposer.isQuorum(selected)) {
                int next = nearest(replicas, start, selected);
                if (next == NONE) {
                    return replicas;
                }
                selected = selected.with(next);
            }
            return selected;
        }

        private int nearest(WorkerSet replicas, int start, WorkerSet selected) {
            RoundTrips roundTrips = env.client().health().roundTrips();
            int nearest = NONE;
            for (int i = 0; i < replicas.size(); i++) {
                int worker = replicas.get((start + i) % replicas.size());
                boolean usable = !selected.contains(worker) && !slow.contains(worker);
                if (usable && (nearest == NONE || roundTrips.millisTo(worker) < roundTrips.millisTo(nearest))) {
                    nearest = worker;
                }
            }
            return nearest;
        }

        void markSlow(WorkerSet silent) {
            if (!silent.isEmpty()) {
                slow = slow.union(silent);
                skipUntilMillis = env.scheduler().nowMillis() + SKIP_SLOW_MILLIS;
            }
        }
    }

    /**
     * One batch of votes, with one request per remote lane. It asks a minimal quorum first, and all replicas after the
     * hedge delay. It resends until every vote has succeeded or failed.
     */
    static final class Round {
        /** With distant replicas, rounds overlap. Otherwise a read would wait for two rounds. */
        private static final long OVERLAP_AFTER_MILLIS = 3;

        private final ReplicaEnvironment env;
        private final QuorumSelector selector;
        private final List<Vote> votes;
        private final long deadlineMillis;
        private final Promise<Void> answered = Promise.promise();
        private WorkerSet askedFirst = WorkerSet.empty();
        private WorkerSet responded = WorkerSet.empty();
        private int unanswered;
        private long delayMillis;
        private Cancellable timer = () -> {};

        private record Address(int worker, String lane) {}

        Round(ReplicaEnvironment env, QuorumSelector selector, List<Vote> votes) {
            this.env = env;
            this.selector = selector;
            this.votes = votes;
            this.delayMillis = times().hedgeMillis();
            this.deadlineMillis = env.scheduler().nowMillis() + times().quorumTimeoutMillis();
        }

        /** Completes when the next round may start, at the latest after the hedge delay. */
        Future<Void> start() {
            Map<Address, List<Vote>> quorums = byAddress(vote -> selector.select(vote.proposer()));
            unanswered = quorums.size();
            quorums.keySet().forEach(address -> askedFirst = askedFirst.with(address.worker));
            long distanceMillis = env.client().health().roundTrips().millisToAll(askedFirst);
            if (distanceMillis > 0) {
                delayMillis += distanceMillis;
                env.scheduler().schedule(OVERLAP_AFTER_MILLIS, answered::tryComplete);
            }
            sendAll(quorums);
            return answered.future();
        }

        private Map<Address, List<Vote>> byAddress(Function<Vote, WorkerSet> targets) {
            Map<Address, List<Vote>> byAddress = new LinkedHashMap<>();
            for (Vote vote : votes) {
                WorkerSet wanted = vote.isDone() ? WorkerSet.empty() : targets.apply(vote);
                for (int i = 0; i < wanted.size(); i++) {
                    byAddress
                            .computeIfAbsent(address(wanted.get(i), vote), same -> new ArrayList<>())
                            .add(vote);
                }
            }
            return byAddress;
        }

        private void sendAll(Map<Address, List<Vote>> byAddress) {
            timer = env.scheduler().schedule(delayMillis, this::onTimer);
            byAddress.forEach(this::send);
        }

        private Address address(int worker, Vote vote) {
            return new Address(
                    worker, env.client().laneOf(worker, vote.proposer().partition()));
        }

        private void send(Address address, List<Vote> asked) {
            List<ReplicaRequest.PartitionBallot> ballots = new ArrayList<>(asked.size());
            asked.forEach(vote -> ballots.add(vote.proposer().partitionBallot()));
            ReplicaRequest.Confirm confirm = new ReplicaRequest.Confirm(ballots);
            env.client().send(address.worker, confirm).onSuccess(response -> {
                asked.forEach(vote -> vote.onResponse(address.worker, confirm, response));
                onResponse(address.worker);
            });
        }

        private void onResponse(int worker) {
            responded = responded.with(worker);
            unanswered--;
            boolean done = allVotesDone();
            if (done) {
                timer.cancel();
            }
            if (done || unanswered == 0) {
                answered.tryComplete();
            }
        }

        private void onTimer() {
            boolean timedOut = env.scheduler().nowMillis() >= deadlineMillis;
            votes.forEach(vote -> vote.failIfEndedOr(timedOut));
            answered.tryComplete();
            if (!allVotesDone()) {
                selector.markSlow(askedFirst.minus(responded));
                long resendMillis = env.timeLimits().withDistance(times().resendMillis());
                delayMillis = Math.min(Math.max(2 * delayMillis, resendMillis), times().maxResendMillis());
                sendAll(byAddress(Vote::missing));
            }
        }

        private boolean allVotesDone() {
            for (Vote vote : votes) {
                if (!vote.isDone()) {
                    return false;
                }
            }
            return true;
        }

        private ConsensusSettings.Times times() {
            return env.settings().times();
        }
    }
}
