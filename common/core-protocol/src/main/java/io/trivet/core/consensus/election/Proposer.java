package io.trivet.core.consensus.election;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.QuorumSpace;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.TimeLimits;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Acts for one ballot: collects promises (Paxos phase one), sends requests and handles refusals. */
public final class Proposer {

    /** A history without earlier versions has only the facts about the last change. */
    private static final int MAX_ERASED_HISTORY_BYTES = 512;

    private static final ConsensusException REFUSED =
            new ConsensusException("the replica refused the request, or the ballot is no longer in use");

    private final ReplicaEnvironment env;
    private final TimeLimits timeLimits;
    private final int partition;
    private final PartitionConfig config;
    private final Ballot ballot;
    private final Quorum quorum;
    private final Witness witness;
    private final Consumer<Ballot> onRefused;
    private WorkerSet promised = WorkerSet.empty();
    private WorkerSet preparing = WorkerSet.empty();
    private boolean ended;

    Proposer(ReplicaEnvironment env, int partition, PartitionConfig config, Ballot ballot, Consumer<Ballot> onRefused) {
        this.env = env;
        this.timeLimits = env.timeLimits();
        this.partition = partition;
        this.config = config;
        this.ballot = ballot;
        this.quorum = Quorum.of(config);
        this.onRefused = onRefused;
        this.witness = new Witness(this);
    }

    /**
     * Collects promises from a quorum, and returns the ballot that each of its replicas had promised before. The local
     * replica promises first, so that a worker never reuses a ballot after a restart.
     */
    Future<Map<Integer, Ballot>> prepare() {
        Map<Integer, Ballot> previous = new TreeMap<>();
        BooleanSupplier hasQuorum = () -> isQuorum(WorkerSet.copyOf(previous.keySet()));
        Future<?> local = env.hasAcceptor()
                ? collectPromises(WorkerSet.of(env.self()), previous, () -> true)
                : Future.succeededFuture();
        return local.compose(done -> hasQuorum.getAsBoolean()
                        ? Future.succeededFuture()
                        : collectPromises(replicas().without(env.self()), previous, hasQuorum))
                .map(done -> previous);
    }

    private Future<?> collectPromises(WorkerSet targets, Map<Integer, Ballot> previous, BooleanSupplier isEnough) {
        return newRequest(targets, prepareRequest()).sendUntil((worker, promise) -> {
            previous.put(worker, promise.previous());
            return isEnough.getAsBoolean();
        });
    }

    /** Succeeds once each of these replicas has promised the ballot. An election waits only for a quorum. */
    public Future<Void> awaitPromises(WorkerSet workers) {
        WorkerSet missing = workers.minus(promised);
        if (missing.isEmpty()) {
            return Future.succeededFuture();
        }
        return newRequest(missing, prepareRequest())
                .sendUntil((worker, promise) -> promised.containsAll(missing))
                .mapEmpty();
    }

    /** Resends the request until the replica answers it. Fails on a timeout, or when this proposer ends. */
    public <R> Future<R> ask(int worker, ReplicaRequest<R> request) {
        return newRequest(WorkerSet.of(worker), request).sendUntilAnswered();
    }

    /** Like {@link #ask}, but gives up sooner, so that an unavailable replica does not delay other background work. */
    public <R> Future<R> askInBackground(int worker, ReplicaRequest<R> request) {
        return newRequest(WorkerSet.of(worker), request)
                .withTimeout(timeLimits.backgroundMillis())
                .sendUntilAnswered();
    }

    /** Use this instead of {@link #ask} for several replicas, or for other time limits. It sends nothing yet. */
    public <R> RetryingRequest<R> newRequest(WorkerSet targets, ReplicaRequest<R> request) {
        return new RetryingRequest<>(this, targets, request);
    }

    /** Reads a page of keys from the local replica, for background work. */
    public Future<ReplicaResponse.KeyPage> listOwnKeys(KeySelection selection) {
        return askInBackground(env.self(), listRequest(selection));
    }

    public ReplicaRequest.ListKeys listRequest(KeySelection selection) {
        return new ReplicaRequest.ListKeys(
                partition, ballot, selection, env.settings().limits().pageSize());
    }

    /**
     * Sends a request once. Fails if the replica refuses it, or if this proposer ends before the response arrives. A
     * removed replica is never contacted, because a prepare would make it store rows again.
     */
    public <R> Future<R> sendOnce(int worker, ReplicaRequest<R> request) {
        if (ended || !config.isReplica(worker) || isWithheld(worker, request)) {
            return Future.failedFuture(REFUSED);
        }
        return env.client().send(worker, request).compose(response -> onResponse(worker, request, response));
    }

    /** A worker that has no room still gets tombstones, because they free space. */
    private boolean isWithheld(int worker, ReplicaRequest<?> request) {
        return request instanceof ReplicaRequest.Accept accept
                && worker != env.self()
                && space().spares(worker)
                && accept.entries().stream().anyMatch(Proposer::takesSpace);
    }

    private static boolean takesSpace(Row.Entry entry) {
        KeyState state = entry.row().state();
        boolean keepsValues = state.history().bytes().length() > MAX_ERASED_HISTORY_BYTES;
        return (state.isPresent() || state.intent().isPresent() || keepsValues) && !SitePlan.isInternal(entry.key());
    }

    public QuorumSpace space() {
        return new QuorumSpace(env.client().health(), config);
    }

    /** Any successful response under this ballot counts as a promise. A confirmation may cover several partitions. */
    <R> Future<R> onResponse(int worker, ReplicaRequest<R> request, ReplicaResponse combined) {
        ReplicaResponse response =
                combined instanceof ReplicaResponse.Confirmed confirmed ? confirmed.forPartition(partition) : combined;
        if (ended) {
            return Future.failedFuture(REFUSED);
        }
        if (response instanceof ReplicaResponse.Refused refused) {
            onRefusal(worker, request, refused.promised());
            return Future.failedFuture(REFUSED);
        }
        if (response instanceof ReplicaResponse.WrongEpoch wrong) {
            onWrongEpoch(worker, request, wrong);
            return Future.failedFuture(REFUSED);
        }
        promised = promised.with(worker);
        @SuppressWarnings("unchecked") // A replica that does not refuse a request gives the answer that it declares.
        R answer = (R) response;
        return Future.succeededFuture(answer);
    }

    /**
     * A higher promise ends this proposer. A lower promise means that the replica still needs our prepare.
     *
     * <p>An equal promise either belongs to another session, or comes from our own accept overtaking our prepare. It
     * therefore ends only a proposer that is not elected yet (rule survive-own-refusal).
     */
    private void onRefusal(int worker, ReplicaRequest<?> request, Ballot by) {
        boolean taken = by.equals(ballot) && request instanceof ReplicaRequest.Prepare && !isElected();
        if (by.isAbove(ballot) || taken) {
            ended = true;
            onRefused.accept(by);
        } else if (by.isBelow(ballot)) {
            prepareAgain(worker);
        }
    }

    private void onWrongEpoch(int worker, ReplicaRequest<?> request, ReplicaResponse.WrongEpoch wrong) {
        int seen = wrong.newest().map(PartitionConfig::epoch).orElse(-1);
        if (seen <= config.epoch() && !(request instanceof ReplicaRequest.Prepare)) {
            prepareAgain(worker);
        }
    }

    private void prepareAgain(int worker) {
        if (preparing.contains(worker)) {
            return;
        }
        preparing = preparing.with(worker);
        sendOnce(worker, prepareRequest());
        env.scheduler().schedule(env.settings().times().resendMillis(), () -> preparing = preparing.without(worker));
    }

    public ReplicaRequest.Prepare prepareRequest() {
        return new ReplicaRequest.Prepare(partition, ballot, env.session(), config);
    }

    public ReplicaRequest.Read readRequest(Bytes key) {
        return new ReplicaRequest.Read(partition, ballot, List.of(key));
    }

    public ReplicaRequest.Accept acceptRequest(Bytes key, Row row) {
        return new ReplicaRequest.Accept(partition, ballot, List.of(new Row.Entry(key, row)));
    }

    public ReplicaRequest.Confirm confirmRequest() {
        return new ReplicaRequest.Confirm(List.of(partitionBallot()));
    }

    public ReplicaRequest.PartitionBallot partitionBallot() {
        return new ReplicaRequest.PartitionBallot(partition, ballot);
    }

    /** Ignores all further responses. */
    void end() {
        ended = true;
    }

    public boolean hasEnded() {
        return ended;
    }

    private boolean isElected() {
        return quorum.isReachedBy(promised);
    }

    public Witness witness() {
        return witness;
    }

    public WorkerSet replicas() {
        return config.replicas();
    }

    public boolean isQuorum(WorkerSet workers) {
        return quorum.isReachedBy(workers);
    }

    public int partition() {
        return partition;
    }

    public PartitionConfig config() {
        return config;
    }

    public Ballot ballot() {
        return ballot;
    }

    public TimeLimits timeLimits() {
        return timeLimits;
    }

    public ReplicaEnvironment env() {
        return env;
    }
}
