package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.leader.BallotGenerator;
import io.trivet.core.consensus.leader.LaneContext;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import java.util.Optional;

/** One worker's part in one partition: its acceptor, and its leadership while it has one. */
final class PartitionReplica {
    private final int partition;
    private final ReplicaEnvironment env;
    private final ReplicaStorage storage;
    private final LaneContext lane;
    private final Acceptor acceptor;
    private final BallotGenerator ballots;
    private Optional<Leader> leader = Optional.empty();
    private int preferredLeader;
    private int successor = Rejected.NO_HINT;
    private boolean closed;

    PartitionReplica(
            int partition, ReplicaEnvironment env, ReplicaStorage storage, LaneContext lane, AcceptorState recovered) {
        this.partition = partition;
        this.env = env;
        this.storage = storage;
        this.lane = lane;
        this.acceptor = new Acceptor(partition, env.self(), recovered);
        this.ballots = new BallotGenerator(env.self(), recovered.promised());
        this.preferredLeader = Rejected.NO_HINT;
    }

    // ---------------------------------------------------------------- as a member

    Future<ReplicaResponse> handle(ReplicaRequest request) {
        return acceptor.decide(request).execute(storage).onSuccess(response -> {
            if (acceptor.hasConflictingRows()) {
                env.listener().onConflictingRows(partition);
                resign("its own rows cannot be trusted");
            }
        });
    }

    boolean hasPromised(Ballot ballot) {
        return acceptor.hasPromised(ballot);
    }

    /** Whether this worker leads and, if that is to be proven, a quorum still says so. */
    Future<ReplicaResponse> answerProbe(boolean needsQuorum) {
        Optional<Leader> leading = leader.filter(Leader::isLeading);
        if (leading.isEmpty()) {
            return Future.succeededFuture(new ReplicaResponse.NotLeading());
        }
        Future<Void> confirmed = needsQuorum ? leading.get().confirmLeadership() : Future.succeededFuture();
        return confirmed
                .<ReplicaResponse>map(
                        done -> new ReplicaResponse.Leading(leading.get().ballot()))
                .otherwise(new ReplicaResponse.NotLeading());
    }

    // ---------------------------------------------------------------- as a leader

    Future<OperationResponse> execute(OperationRequest request) {
        if (leader.isPresent()) {
            return leader.get().execute(request);
        }
        if (!mayLead()) {
            return reject(Rejected.because(Reason.STALE_MAP));
        }
        int known = knownLeader();
        if (known == Rejected.NO_HINT || isPreferredInNewEpoch()) {
            return executeAsLeader(request);
        }
        return request.failover() ? failOver(request, known) : reject(Rejected.notLeader(known));
    }

    /** The leader that this worker knows of is asked to prove itself; only if it does not, this worker prepares. */
    private Future<OperationResponse> failOver(OperationRequest request, int known) {
        return new LeaderProbe(env, partition, known).run().compose(stillLeading -> {
            boolean elsewhere = stillLeading && leader.isEmpty();
            return elsewhere ? reject(Rejected.notLeader(known)) : executeAsLeader(request);
        });
    }

    private Future<OperationResponse> executeAsLeader(OperationRequest request) {
        return tryToLead()
                .map(leading -> leading.execute(request))
                .orElseGet(() -> reject(Rejected.because(Reason.STALE_MAP)));
    }

    private static Future<OperationResponse> reject(Rejected reason) {
        return Future.succeededFuture(new OperationResponse(reason, 0));
    }

    private int knownLeader() {
        Ballot highest = Ballot.max(ballots.highest(), acceptor.promise());
        if (highest.worker() == env.self() && config().isReplica(successor)) {
            return successor;
        }
        boolean other = !highest.equals(Ballot.NONE) && highest.worker() != env.self();
        return other && config().isReplica(highest.worker()) ? highest.worker() : Rejected.NO_HINT;
    }

    private boolean isPreferredInNewEpoch() {
        return preferredLeader == env.self()
                && Ballot.max(ballots.highest(), acceptor.promise()).epoch() < config().epoch();
    }

    private PartitionConfig config() {
        return acceptor.config().orElseThrow();
    }

    private boolean isMember() {
        return acceptor.config().filter(config -> config.isReplica(env.self())).isPresent();
    }

    /** The present leadership, or a new attempt at one; nothing when this worker's config is not the newest. */
    Optional<Leader> tryToLead() {
        if (leader.isPresent() || !mayLead()) {
            return leader;
        }
        ballots.observe(acceptor.promise());
        Optional<Ballot> ballot = ballots.next(config());
        if (ballot.isEmpty()) {
            if (ballots.highest().epoch() == config().epoch()) {
                env.listener().onRoundsExhausted(partition);
            }
            return Optional.empty();
        }
        successor = Rejected.NO_HINT;
        Leader attempt = new Leader(lane, partition, config(), ballot.get(), ballots);
        leader = Optional.of(attempt);
        attempt.ended().onSuccess(over -> leader = leader.filter(present -> present != attempt));
        attempt.prepare();
        return leader;
    }

    /** Hands the partition over. Who comes here is sent on, until a higher ballot is heard of or the heir is silent. */
    Future<Void> transferLeadership(int to) {
        return leader.map(leading -> leading.transferTo(to))
                .orElseGet(() -> Future.failedFuture("not leading"))
                .onSuccess(yielded -> successor = to);
    }

    boolean mayLead() {
        return !closed && isMember() && !acceptor.hasConflictingRows();
    }

    Optional<Leader> leader() {
        return leader;
    }

    Ballot promise() {
        return acceptor.promise();
    }

    // ---------------------------------------------------------------- the map

    /**
     * A config of a chosen map. A worker that is a member no more ends its leadership and then drops its rows; a leader
     * that stays a member prepares in the new epoch, keeping what it knows; the primary does when there is no leader.
     */
    Future<Void> applyConfig(PartitionConfig config, int newPreferredLeader) {
        preferredLeader = newPreferredLeader;
        boolean member = config.isReplica(env.self());
        if (!member) {
            // Resign before the rows are dropped. Otherwise the leader would take them for absent (F10).
            leader.ifPresent(leading -> leading.resign("a member no more"));
        }
        Future<Void> stored = acceptor.applyConfig(config)
                .map(storage::commit)
                .orElse(Future.succeededFuture())
                .mapEmpty();
        if (member) {
            leader.ifPresent(leading -> leading.reconfigure(config));
            boolean due = leader.isEmpty() && acceptor.promise().epoch() < config.epoch();
            if (newPreferredLeader == env.self() && due) {
                env.scheduler().schedule(env.settings().times().probeTimeoutMillis(), this::leadIfLeaderless);
            }
        }
        return stored;
    }

    private void leadIfLeaderless() {
        if (mayLead() && leader.isEmpty() && acceptor.promise().epoch() < config().epoch()) {
            tryToLead();
        }
    }

    void resign(String reason) {
        leader.ifPresent(leading -> leading.resign(reason));
    }

    /** The store is lost: whatever this still waits for, it leads no more. */
    void close(String reason) {
        closed = true;
        resign(reason);
    }
}
