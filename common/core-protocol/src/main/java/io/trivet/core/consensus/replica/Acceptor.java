package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.KeyPage;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.consensus.protocol.UnreadableRowException;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The Paxos acceptor of one partition: it promises ballots, accepts rows, and answers queries under the promised
 * ballot. It decides in memory, in order of arrival, and leaves all I/O to the {@link DurableAnswer}.
 */
public final class Acceptor {
    private final int partition;
    private final int self;

    /** The latest state, which may not be durable yet. Lower ballots are refused from the moment it is set. */
    private AcceptorState state;

    /** Rises only when a commit completes. A pending promise must not serve queries, as its wipe may be pending too. */
    private Ballot durablePromise;

    /** The promise before the current one, if this process has seen it. */
    private Ballot previousPromise = Ballot.NONE;

    /** A key for which a different row with the stored row's stamp has arrived. Either of the two may be wrong. */
    private Optional<Bytes> conflictingKey = Optional.empty();

    public Acceptor(int partition, int self, AcceptorState recovered) {
        this.partition = partition;
        this.self = self;
        this.state = recovered;
        this.durablePromise = recovered.promised();
    }

    public DurableAnswer decide(ReplicaRequest<?> request) {
        return switch (request) {
            case ReplicaRequest.Prepare prepare -> prepare(prepare);
            case ReplicaRequest.Accept accept -> accept(accept);
            case ReplicaRequest.Read read ->
                read(
                        read.ballot(),
                        storage -> storage.read(partition, read.keys()).map(ReplicaResponse.Rows::new));
            case ReplicaRequest.ReadStamp read ->
                read(
                        read.ballot(),
                        storage -> storage.readStamp(partition, read.key()).map(ReplicaResponse.Stamp::new));
            case ReplicaRequest.Purge purge -> purge(purge);
            case ReplicaRequest.Digest range ->
                query(range.ballot(), storage -> storage.digest(partition, range.from(), range.limit()));
            case ReplicaRequest.ListKeys list ->
                query(list.ballot(), storage -> storage.listKeys(partition, list.selection(), list.limit()));
            case ReplicaRequest.ReadRange range ->
                read(
                        range.ballot(),
                        storage -> storage.readRange(partition, range.from(), range.limit())
                                .map(page -> page));
            case ReplicaRequest.CheckRange range -> query(range.ballot(), storage -> check(storage, range));
            case ReplicaRequest.Settle settle ->
                query(
                        settle.ballot(),
                        storage -> storage.settle(partition, settle.position()).map(ReplicaResponse.Position::new));
            case ReplicaRequest.Confirm _, ReplicaRequest.ProbeLeader _ ->
                throw new IllegalArgumentException("an acceptor cannot handle " + request);
        };
    }

    private DurableAnswer prepare(ReplicaRequest.Prepare request) {
        Ballot ballot = request.ballot();
        if (request.config().epoch() < newestEpoch() || request.config().epoch() != ballot.epoch()) {
            return wrongEpoch();
        }
        boolean repeated = ballot.equals(state.promised()) && request.session() == state.session();
        if (!repeated && !ballot.isAbove(state.promised())) {
            return new DurableAnswer.Reply(new ReplicaResponse.Refused(state.promised()));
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
        return new DurableAnswer.Commit(Write.acceptorState(partition, state, clear), done -> {
            durablePromise = Ballot.max(durablePromise, ballot);
            return new ReplicaResponse.Promised(before);
        });
    }

    private DurableAnswer accept(ReplicaRequest.Accept request) {
        Ballot ballot = request.ballot();
        int epoch = ballot.epoch();
        if (epoch > newestEpoch() || epoch > state.promised().epoch() && !mayEnterByAccept(epoch)) {
            return wrongEpoch();
        }
        if (wasRemoved()) {
            return wrongEpoch();
        }
        // A promise rules out every lower ballot. Otherwise an old leader could still get rows chosen.
        if (conflictingKey.isPresent() || ballot.isBelow(state.promised())) {
            return new DurableAnswer.Reply(new ReplicaResponse.Refused(state.promised()));
        }
        Optional<AcceptorState> raised = Optional.empty();
        if (ballot.isAbove(state.promised())) {
            previousPromise = state.promised();
            state = new AcceptorState(ballot, Write.NO_SESSION, state.config());
            raised = Optional.of(state);
        }
        return new DurableAnswer.Commit(
                Write.rows(partition, raised, request.entries()), committed -> accepted(request, committed));
    }

    /**
     * An accept may raise the promise only into the newest known epoch. A joining replica must enter by a prepare,
     * because only a prepare wipes its old rows (rule join-only-by-prepare).
     */
    private boolean mayEnterByAccept(int epoch) {
        PartitionConfig config = state.config().orElseThrow();
        return epoch == config.epoch() && !config.isJoining(self);
    }

    /**
     * Whether a cluster map has removed this replica. An outdated leader must not refill its dropped rows. A config
     * from a prepare does not count, because a map voter does not know its own number before bootstrap.
     */
    private boolean wasRemoved() {
        return state.config()
                .filter(config -> !config.isReplica(self))
                .filter(config -> state.promised().epoch() < config.epoch())
                .isPresent();
    }

    /** Such a replica may have been removed since its last promise. */
    private boolean awaitsWipe() {
        return state.config()
                .filter(config -> config.isJoining(self) && state.promised().epoch() < config.epoch())
                .isPresent();
    }

    private ReplicaResponse accepted(ReplicaRequest.Accept request, CommitResult committed) {
        durablePromise = Ballot.max(durablePromise, request.ballot());
        if (committed.hasConflict()) {
            int index = committed.rows().indexOf(RowStatus.CONFLICT);
            conflictingKey = Optional.of(request.entries().get(index).key());
            return new ReplicaResponse.Refused(state.promised());
        }
        List<Boolean> stored = new ArrayList<>(committed.rows().size());
        committed.rows().forEach(row -> stored.add(row == RowStatus.STORED));
        return new ReplicaResponse.Accepted(stored);
    }

    private DurableAnswer purge(ReplicaRequest.Purge request) {
        if (refusal(request.ballot()).isPresent()) {
            return new DurableAnswer.Reply(refusal(request.ballot()).get());
        }
        return new DurableAnswer.Commit(
                Write.removal(partition, request.key(), request.stamp()), done -> new ReplicaResponse.Purged());
    }

    private Future<KeyPage> check(ReplicaStorage storage, ReplicaRequest.CheckRange range) {
        return storage.readRange(partition, range.from(), range.limit())
                .compose(page -> storage.checkIndexes(
                                partition, range.from(), page.rows().size())
                        .map(page))
                .map(page ->
                        new KeyPage(page.rows().stream().map(RowSummary::of).toList(), page.hasMore()))
                .recover(cause -> cause instanceof UnreadableRowException damaged
                        ? Future.succeededFuture(new KeyPage(
                                List.of(RowSummary.unreadable(damaged.key().orElseThrow())), true))
                        : Future.failedFuture(cause));
    }

    private DurableAnswer read(Ballot ballot, Function<ReplicaStorage, Future<ReplicaResponse>> read) {
        return query(ballot, storage -> read.apply(storage).recover(Acceptor::answerIfUnreadable));
    }

    private static Future<ReplicaResponse> answerIfUnreadable(Throwable cause) {
        return cause instanceof UnreadableRowException damaged
                ? Future.succeededFuture(
                        new ReplicaResponse.Unreadable(damaged.key().orElseThrow()))
                : Future.failedFuture(cause);
    }

    /** Checks the promise both before and after the query, because it may change while the query runs. */
    private DurableAnswer query(Ballot ballot, Function<ReplicaStorage, Future<? extends ReplicaResponse>> query) {
        Optional<ReplicaResponse> refusal = refusal(ballot);
        if (refusal.isPresent()) {
            return new DurableAnswer.Reply(refusal.get());
        }
        return new DurableAnswer.Query(
                storage -> query.apply(storage).map(found -> refusal(ballot).orElse(found)));
    }

    /** A removed replica has no rows, so it would support a leader that has lost one (rule load-with-a-witness). */
    boolean hasItsRows() {
        boolean isInNewestEpoch = state.promised().epoch() >= newestEpoch();
        return (isInNewestEpoch || !wasRemoved() && !awaitsWipe()) && conflictingKey.isEmpty();
    }

    private Optional<ReplicaResponse> refusal(Ballot ballot) {
        if (hasPromised(ballot) && !hasItsRows()) {
            return Optional.of(new ReplicaResponse.WrongEpoch(state.config()));
        }
        return hasPromised(ballot) ? Optional.empty() : Optional.of(new ReplicaResponse.Refused(state.promised()));
    }

    /** Whether this ballot is the current promise, and that promise is durable. */
    public boolean hasPromised(Ballot ballot) {
        return ballot.equals(durablePromise) && ballot.equals(state.promised()) && conflictingKey.isEmpty();
    }

    private DurableAnswer wrongEpoch() {
        return new DurableAnswer.Reply(new ReplicaResponse.WrongEpoch(state.config()));
    }

    /**
     * Applies a config from a chosen map, and returns the write to commit. A removed replica drops its rows, so its
     * leader must resign first (rule resign-before-dropping).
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

    /** Returns the write after which every leader compares all rows of this replica, also after a restart. */
    Write markDamaged() {
        return Write.damage(partition, state);
    }

    private int newestEpoch() {
        return state.config().map(PartitionConfig::epoch).orElse(-1);
    }

    public Optional<PartitionConfig> config() {
        return state.config();
    }

    /** Returns the current promise, which may not be durable yet. */
    public Ballot promise() {
        return state.promised();
    }

    Optional<Bytes> conflictingKey() {
        return conflictingKey;
    }
}
