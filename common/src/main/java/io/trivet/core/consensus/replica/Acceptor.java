package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What every member of a partition does: it promises ballots, stores rows under them, and answers questions for the
 * ballot that it has promised. Decisions are made in memory in the order of arrival; {@link AcceptorDecision} says what has to
 * be durable before they are told.
 *
 * <p>Promise and config are never forgotten, also not by a worker that is no member any more.
 */
public final class Acceptor {
    private final int partition;
    private final int self;

    /** Taken up; durable when the commits begun so far are. Nothing below {@code taken.promised()} is accepted. */
    private AcceptorState state;

    /** Durable: only for this ballot are questions answered. */
    private Ballot durablePromise;

    /** What was promised before {@code taken.promised()}, if this process saw it. */
    private Ballot previousPromise = Ballot.NONE;

    private boolean hasConflictingRows;

    public Acceptor(int partition, int self, AcceptorState recovered) {
        this.partition = partition;
        this.self = self;
        this.state = recovered;
        this.durablePromise = recovered.promised();
    }

    public AcceptorDecision decide(ReplicaRequest request) {
        if (request instanceof ReplicaRequest.Prepare prepare) {
            return prepare(prepare);
        }
        if (request instanceof ReplicaRequest.Accept accept) {
            return accept(accept);
        }
        if (request instanceof ReplicaRequest.Read read) {
            return query(read.ballot(), storage -> storage.read(partition, read.keys()), ReplicaResponse.Rows::new);
        }
        if (request instanceof ReplicaRequest.Purge purge) {
            return purge(purge);
        }
        if (request instanceof ReplicaRequest.Digest digest) {
            return query(digest.ballot(), storage -> storage.digests(partition), ReplicaResponse.Digests::new);
        }
        if (request instanceof ReplicaRequest.ListKeys fetch) {
            return query(
                    fetch.ballot(),
                    storage -> storage.listKeys(partition, fetch.bucket(), fetch.after(), fetch.limit()),
                    page -> page);
        }
        throw new IllegalArgumentException("no question for an acceptor: " + request);
    }

    private AcceptorDecision prepare(ReplicaRequest.Prepare request) {
        Ballot ballot = request.ballot();
        if (request.config().epoch() < newestEpoch() || request.config().epoch() != ballot.epoch()) {
            return wrongEpoch();
        }
        boolean repeated = ballot.equals(state.promised()) && request.session() == state.session();
        if (!repeated && !ballot.isAbove(state.promised())) {
            return new AcceptorDecision.Reply(new ReplicaResponse.Refused(state.promised()));
        }
        // A joining replica wipes its rows when its promise first enters the epoch. They may have been purged since.
        boolean clear = !repeated
                && request.config().isJoining(self)
                && state.promised().epoch() < request.config().epoch();
        if (!repeated) {
            previousPromise = state.promised();
        }
        state = new AcceptorState(ballot, request.session(), Optional.of(request.config()));
        Ballot before = previousPromise;
        return new AcceptorDecision.Commit(Write.acceptorState(partition, state, clear), done -> {
            durablePromise = Ballot.max(durablePromise, ballot);
            return new ReplicaResponse.Promised(before);
        });
    }

    private AcceptorDecision accept(ReplicaRequest.Accept request) {
        Ballot ballot = request.ballot();
        int epoch = ballot.epoch();
        if (epoch > newestEpoch() || epoch > state.promised().epoch() && !mayEnterByAccept(epoch)) {
            return wrongEpoch();
        }
        if (wasRemoved()) {
            return wrongEpoch();
        }
        // A promise rules out every lower ballot. Otherwise an old leader could still get rows chosen.
        if (hasConflictingRows || ballot.isBelow(state.promised())) {
            return new AcceptorDecision.Reply(new ReplicaResponse.Refused(state.promised()));
        }
        Optional<AcceptorState> raised = Optional.empty();
        if (ballot.isAbove(state.promised())) {
            previousPromise = state.promised();
            state = new AcceptorState(ballot, Write.NO_SESSION, state.config());
            raised = Optional.of(state);
        }
        return new AcceptorDecision.Commit(
                Write.rows(partition, raised, request.entries()), committed -> accepted(ballot, committed));
    }

    /**
     * A promise may be raised into an epoch by an accept only when that epoch's config is the newest seen and this
     * worker does not join by it: a joiner starts from nothing, and only a prepare wipes.
     */
    private boolean mayEnterByAccept(int epoch) {
        PartitionConfig config = state.config().orElseThrow();
        return epoch == config.epoch() && !config.isJoining(self);
    }

    /**
     * A map said so: what it held is dropped, and a leader of the epoch before, which has not heard of that map, would
     * bring it back. What a prepare says is no such thing: before the first map an elector does not know its number.
     */
    private boolean wasRemoved() {
        return state.config()
                .filter(config -> !config.isReplica(self))
                .filter(config -> state.promised().epoch() < config.epoch())
                .isPresent();
    }

    private ReplicaResponse accepted(Ballot ballot, CommitResult committed) {
        durablePromise = Ballot.max(durablePromise, ballot);
        if (committed.hasConflict()) {
            hasConflictingRows = true;
            return new ReplicaResponse.Refused(state.promised());
        }
        List<Boolean> stored = new ArrayList<>(committed.rows().size());
        committed.rows().forEach(row -> stored.add(row == RowStatus.STORED));
        return new ReplicaResponse.Accepted(stored);
    }

    private AcceptorDecision purge(ReplicaRequest.Purge request) {
        if (refusal(request.ballot()).isPresent()) {
            return new AcceptorDecision.Reply(refusal(request.ballot()).get());
        }
        return new AcceptorDecision.Commit(
                Write.removal(partition, request.key(), request.stamp()), done -> new ReplicaResponse.Purged());
    }

    /** Answers from the store, provided the ballot is the promised one both before and after the store was asked. */
    private <T> AcceptorDecision query(
            Ballot ballot, Function<ReplicaStorage, Future<T>> query, Function<T, ReplicaResponse> toResponse) {
        Optional<ReplicaResponse> refusal = refusal(ballot);
        if (refusal.isPresent()) {
            return new AcceptorDecision.Reply(refusal.get());
        }
        return new AcceptorDecision.Query<>(query, found -> refusal(ballot).orElseGet(() -> toResponse.apply(found)));
    }

    private Optional<ReplicaResponse> refusal(Ballot ballot) {
        return hasPromised(ballot) ? Optional.empty() : Optional.of(new ReplicaResponse.Refused(state.promised()));
    }

    /** Whether this is the ballot that is promised, and durably so. */
    public boolean hasPromised(Ballot ballot) {
        return ballot.equals(durablePromise) && ballot.equals(state.promised()) && !hasConflictingRows;
    }

    private AcceptorDecision wrongEpoch() {
        return new AcceptorDecision.Reply(new ReplicaResponse.WrongEpoch(state.config()));
    }

    /**
     * A newer config, from a chosen map. A worker that is no member any more drops its rows, and nothing but its rows;
     * any leadership of the partition has been ended before.
     */
    public Optional<Write> applyConfig(PartitionConfig config) {
        if (config.epoch() <= newestEpoch()) {
            return Optional.empty();
        }
        boolean drop = !config.isReplica(self);
        // A removed replica keeps its promise. Otherwise it could help an old leader to form a quorum again.
        state = new AcceptorState(state.promised(), state.session(), Optional.of(config));
        return Optional.of(Write.acceptorState(partition, state, drop));
    }

    private int newestEpoch() {
        return state.config().map(PartitionConfig::epoch).orElse(-1);
    }

    public Optional<PartitionConfig> config() {
        return state.config();
    }

    /** The highest ballot taken up. */
    public Ballot promise() {
        return state.promised();
    }

    public boolean hasConflictingRows() {
        return hasConflictingRows;
    }
}
