package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.leader.LaneResources;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.QuorumSpace;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import java.util.Optional;

/** One worker's replica of one partition. It owns the acceptor and decides when the worker tries to become leader. */
final class PartitionReplica {
    private final int partition;
    private final ReplicaEnvironment env;
    private final ReplicaStorage storage;
    private final LaneResources lane;
    private final Acceptor acceptor;
    private final BallotGenerator ballots;
    private Optional<Leader> leader = Optional.empty();
    private Future<Boolean> probe = Future.succeededFuture();
    private int probedLeader;
    private int preferredLeader;
    private int successor = Rejected.NO_HINT;
    private boolean closed;

    PartitionReplica(
            int partition,
            ReplicaEnvironment env,
            ReplicaStorage storage,
            LaneResources lane,
            AcceptorState recovered) {
        this.partition = partition;
        this.env = env;
        this.storage = storage;
        this.lane = lane;
        this.acceptor = new Acceptor(partition, env.self(), recovered);
        this.ballots = new BallotGenerator(env.self(), recovered.promised());
        this.preferredLeader = Rejected.NO_HINT;
    }

    Future<ReplicaResponse> handle(ReplicaRequest<?> request) {
        return acceptor.decide(request).execute(storage).onSuccess(response -> {
            Optional<Bytes> key = acceptor.conflictingKey();
            if (key.isPresent()) {
                env.listener().onDamage(new RowDamage(partition, key.get(), env.self(), RowDamage.Kind.UNREPAIRABLE));
                resign("the local replica has conflicting rows");
            }
        });
    }

    boolean hasPromised(Ballot ballot) {
        return acceptor.hasPromised(ballot);
    }

    Ballot usablePromise() {
        return acceptor.hasItsRows() ? acceptor.promise() : Ballot.NONE;
    }

    /** A candidate counts as a busy leader. Otherwise each slow election would be overtaken by the next voter's. */
    Future<ReplicaResponse> answerProbe(boolean needsQuorum) {
        Optional<Leader> leading =
                leader.filter(present -> !present.leadership().hasEnded());
        if (leading.isEmpty()) {
            return Future.succeededFuture(new ReplicaResponse.NotLeading());
        }
        Future<Void> confirmed = needsQuorum
                ? leading.get()
                        .leadership()
                        .elected()
                        .compose(won -> leading.get().confirmation().request())
                : Future.succeededFuture();
        return confirmed
                .<ReplicaResponse>map(done ->
                        new ReplicaResponse.Leading(leading.get().leadership().ballot()))
                .otherwise(new ReplicaResponse.NotLeading());
    }

    Future<OperationResponse> execute(OperationRequest request) {
        if (isSpared()) {
            // A leader stores every write, and an orderly transfer of all partitions takes seconds.
            resign("the disk is full");
            return reject(Rejected.notLeader(knownLeader()));
        }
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
        // A slow worker would take every leader for silent. It still claims a partition that stays without a leader.
        boolean mayTakeOver = request.failover() && !env.client().health().isSlow(env.self());
        return mayTakeOver ? failOver(request, known) : reject(Rejected.notLeader(known));
    }

    /** Starts an election only if the known leader fails the probe, and no other worker has started one meanwhile. */
    private Future<OperationResponse> failOver(OperationRequest request, int known) {
        // On a busy cluster, a probe for each late operation would add much load.
        if (probe.isComplete() || probedLeader != known) {
            probedLeader = known;
            probe = new LeaderProbe(env, partition, known).run();
        }
        return probe.compose(stillLeading -> {
            int newest = mayLead() ? knownLeader() : Rejected.NO_HINT;
            boolean replaced = newest != known && newest != Rejected.NO_HINT;
            boolean elsewhere = (stillLeading || replaced) && leader.isEmpty();
            return elsewhere ? reject(Rejected.notLeader(replaced ? newest : known)) : executeAsLeader(request);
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
                && !isCatchingUp()
                && Ballot.max(ballots.highest(), acceptor.promise()).epoch() < config().epoch();
    }

    private boolean isCatchingUp() {
        return env.client().health().isCatchingUp(env.self());
    }

    boolean hasConfig() {
        return acceptor.config().isPresent();
    }

    private PartitionConfig config() {
        return acceptor.config().orElseThrow();
    }

    private boolean isReplica() {
        return acceptor.config().filter(config -> config.isReplica(env.self())).isPresent();
    }

    /** Returns the current leader or starts an election. Returns empty if this worker cannot lead. */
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
        attempt.leadership().ended().onSuccess(lastBallot -> onEnded(attempt));
        attempt.leadership().prepare();
        return leader;
    }

    private void onEnded(Leader ended) {
        if (ended.leadership().distrustsOwnRows()) {
            // Commits keep their order, so this mark precedes every later promise (rule compare-all-after-damage).
            storage.commit(acceptor.markDamaged());
        }
        leader = leader.filter(present -> present != ended);
    }

    /** Later operations are redirected to the successor, until a higher ballot appears or a failover starts. */
    Future<Void> transferLeadership(int to) {
        return leader.map(leading -> leading.leadership().transferTo(to))
                .orElseGet(() -> Future.failedFuture("this worker does not lead the partition"))
                .onSuccess(transferred -> successor = to);
    }

    boolean mayLead() {
        return !closed && isReplica() && acceptor.conflictingKey().isEmpty() && !isSpared();
    }

    private boolean isSpared() {
        return hasConfig() && new QuorumSpace(env.client().health(), config()).spares(env.self());
    }

    Optional<Leader> leader() {
        return leader;
    }

    Ballot promise() {
        return acceptor.promise();
    }

    /**
     * Applies a config from a chosen map. A leader that remains a replica renews its ballot in the new epoch. If no
     * leader does so soon, the preferred leader starts an election.
     */
    Future<Void> applyConfig(PartitionConfig config, int newPreferredLeader) {
        preferredLeader = newPreferredLeader;
        boolean removed = !config.isReplica(env.self());
        if (removed) {
            // A leader without its rows would report existing keys as absent (rule resign-before-dropping).
            resign("this worker is no longer a replica");
        }
        Future<Void> stored = acceptor.applyConfig(config)
                .map(storage::commit)
                .orElse(Future.succeededFuture())
                .mapEmpty();
        if (!removed) {
            leader.ifPresent(leading -> leading.leadership().reconfigure(config));
            boolean due = leader.isEmpty() && acceptor.promise().epoch() < config.epoch();
            if (newPreferredLeader == env.self() && due) {
                long waitMillis =
                        env.timeLimits().withDistance(env.settings().times().quickResponseMillis());
                env.scheduler().schedule(waitMillis, this::leadIfLeaderless);
            }
        }
        return stored;
    }

    private void leadIfLeaderless() {
        if (mayLead()
                && leader.isEmpty()
                && !isCatchingUp()
                && acceptor.promise().epoch() < config().epoch()) {
            tryToLead();
        }
    }

    void resign(String reason) {
        leader.ifPresent(leading -> leading.leadership().resign(reason));
    }

    /** Also prevents pending probes and timers from starting an election. */
    void close(String reason) {
        closed = true;
        resign(reason);
    }
}
