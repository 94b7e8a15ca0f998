package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.leader.TombstonePurge.SentKeyFilter;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.sites.PartitionSharing;
import io.trivet.core.sites.SharingCache;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One leadership of a partition, from its election to its end. It passes operations to the {@link KeyQueue}s and owns
 * the state that they share.
 *
 * <p>A leadership can span several ballots ({@link BallotRenewal}), but it never restarts once it has ended.
 */
public final class Leader {
    private final SharedLeaderResources lane;
    private final int partition;
    private final BallotGenerator ballots;
    private final KeyCache cache;
    private final ReadConfirmation readConfirmation = new ReadConfirmation(this);
    private final MissedWrites missedWrites;
    private final OperationIntake intake = new OperationIntake(this);
    private final Settlement settlement = new Settlement(this);
    private final LeaderMaintenance maintenance = new LeaderMaintenance(this);
    private final Quiescence quiescence = new Quiescence(this);
    private final SentKeyFilter sentKeys = new SentKeyFilter();
    private final WriteObservers observers = new WriteObservers();
    private final IntentResolver intents = new IntentResolver(this);
    private final SharingCache sharing = new SharingCache();
    private final Promise<Void> elected = Promise.promise();
    private final Promise<Ballot> ended = Promise.promise();
    private Phase phase = Phase.PREPARING;
    private Proposer proposer;
    private boolean verified;
    private int leaderHint = Rejected.NO_HINT;

    /** Sends nothing yet. Register the leader before you call {@link #prepare}, which may end it immediately. */
    public Leader(
            SharedLeaderResources lane, int partition, PartitionConfig config, Ballot ballot, BallotGenerator ballots) {
        this.lane = lane;
        this.cache = new KeyCache(this);
        this.partition = partition;
        this.ballots = ballots;
        this.proposer = new Proposer(lane.env(), partition, config, ballot, this::onRefused);
        this.missedWrites = new MissedWrites(lane.env().settings().limits().missedKeys());
    }

    public void prepare() {
        proposer.prepare()
                .onSuccess(promises -> onElected())
                .onFailure(cause -> end("the election failed: " + cause.getMessage(), Rejected.NO_HINT));
    }

    private void onElected() {
        if (phase != Phase.PREPARING) {
            return;
        }
        phase = Phase.LEADING;
        env().listener().onElected(partition, proposer.ballot(), proposer.config());
        elected.tryComplete();
        intake.open();
        maintenance.runSoon();
    }

    public Future<OperationResponse> execute(OperationRequest request) {
        return intake.submit(request);
    }

    /** Runs a read or a step for this worker itself, and waits for intents until the deadline. */
    public Future<OperationOutcome> execute(Bytes key, Operation.Action action, long deadlineMillis) {
        Operation operation = new Operation(OperationId.NONE, key, action, Precondition.NONE, 0, 0, OperationId.NONE);
        return execute(new OperationRequest(partition, operation, false, false, deadlineMillis, 0))
                .compose(response -> response.outcome().equals(Rejected.BLOCKED)
                        ? execute(key, action, deadlineMillis)
                        : Future.succeededFuture(response.outcome()));
    }

    /**
     * Updates a key without an operation id, and returns the row that is chosen afterwards.
     *
     * @param change computes the new content from the chosen row, or returns empty to only read the row
     */
    public Future<Optional<Row>> rewrite(Bytes key, Function<Optional<Row>, Optional<KeyState.Content>> change) {
        return cache.get(key).rewrite(change);
    }

    /** Deletes the key's value if it has expired, and returns the row that is chosen afterwards. */
    public Future<Optional<Row>> expire(Bytes key) {
        KeyQueue queue = cache.get(key);
        return queue.expire().map(done -> queue.chosenRow().row());
    }

    /** Succeeds when a quorum, asked after this call, has confirmed the ballot. */
    public Future<Void> confirmLeadership() {
        return phase == Phase.ENDED
                ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED)
                : readConfirmation.request();
    }

    public Future<PurgeWatermark> watermark() {
        KeyQueue queue = cache.get(PurgeWatermark.KEY);
        ChosenRow chosen = queue.chosenRow();
        return chosen.isKnown()
                ? Future.succeededFuture(PurgeWatermark.of(chosen.row()))
                : queue.enqueue(queue::ensureKnown).map(known -> PurgeWatermark.of(chosen.row()));
    }

    /** Returns empty unless this cluster is a linked site. */
    public Optional<PartitionSharing> sharing(PurgeWatermark watermark) {
        return sharing.of(watermark);
    }

    /** Succeeds once all running writes have ended, and a higher ballot has won. */
    public Future<Void> renewBallot() {
        return new BallotRenewal(this).renew(config());
    }

    /** Succeeds once a watermark is chosen that the function leaves unchanged. */
    public Future<Void> raiseWatermark(UnaryOperator<PurgeWatermark> raise) {
        return cache.get(PurgeWatermark.KEY).raiseWatermark(raise);
    }

    /**
     * Running tasks may need the watermark to finish, so it is exempt from a pause until they have. After that, the
     * ballot may be a new one that no replica has promised yet.
     */
    boolean mayStartTask(Bytes key) {
        return phase == Phase.LEADING
                || phase == Phase.PAUSED && key.equals(PurgeWatermark.KEY) && quiescence.hasRunningTasks();
    }

    /** Stops starting tasks and confirmations, and calls back when the running ones have finished. */
    void pause(Runnable whenIdle) {
        if (phase == Phase.LEADING) {
            phase = Phase.PAUSED;
            quiescence.await(whenIdle);
        }
    }

    void resume() {
        if (phase == Phase.PAUSED) {
            phase = Phase.LEADING;
            quiescence.cancel();
            cache.startWaitingTasks();
            readConfirmation.resume();
            maintenance.runSoon();
        }
    }

    /** While this is true, {@link #ballot} may be a new ballot that no replica has promised yet. */
    public boolean isPaused() {
        return phase == Phase.PAUSED;
    }

    /** Switches to a new ballot. Responses to the former ballot are ignored from now on. */
    Proposer replaceProposer(PartitionConfig config, Ballot ballot) {
        proposer.end();
        proposer = new Proposer(env(), partition, config, ballot, this::onRefused);
        sentKeys.clear();
        missedWrites.requireAllComparisons();
        settlement.onNewBallot();
        return proposer;
    }

    /** Discards all knowledge of rows, because another leader may have changed them. */
    void invalidateCache() {
        verified = false;
        observers.clear();
        readConfirmation.failAll();
        cache.clear(Rejected.NO_HINT);
    }

    /** Renews the ballot in the epoch of a newer config. */
    public void reconfigure(PartitionConfig config) {
        if (phase == Phase.ENDED || config.epoch() <= proposer.config().epoch()) {
            return;
        }
        if (phase == Phase.PREPARING) {
            resign("the replicas changed during the election");
        } else if (phase == Phase.PAUSED) {
            env().scheduler().schedule(settings().times().resendMillis(), () -> reconfigure(config));
        } else {
            // The old config may have lost its quorum. Steady reads would then keep every further renewal waiting.
            new BallotRenewal(this)
                    .renew(config)
                    .onFailure(cause -> resign("the replicas changed, and " + cause.getMessage()));
        }
    }

    /** Finishes the running tasks, resigns, and redirects waiting operations. No write gets an unknown outcome. */
    public Future<Void> transferTo(int to) {
        if (phase != Phase.LEADING) {
            return Future.failedFuture(new ConsensusException("the leader is not active"));
        }
        Promise<Void> transferred = Promise.promise();
        pause(() -> {
            end("transferred to worker " + to, to);
            transferred.tryComplete();
        });
        env().scheduler().schedule(settings().times().prepareTimeoutMillis(), () -> {
            resume();
            transferred.tryFail("running operations did not finish in time");
        });
        return transferred.future();
    }

    public void resign(String reason) {
        end(reason, Rejected.NO_HINT);
    }

    private void onRefused(Ballot by) {
        ballots.observe(by);
        end("a replica has promised ballot " + by, by.worker());
    }

    private void end(String reason, int to) {
        if (phase == Phase.ENDED) {
            return;
        }
        phase = Phase.ENDED;
        leaderHint = to;
        proposer.end();
        observers.clear();
        env().listener().onLeadershipEnded(partition, proposer.ballot(), reason);
        cache.clear(leaderHint);
        readConfirmation.failAll();
        intake.end(leaderHint);
        elected.tryFail(new ConsensusException(reason));
        ended.tryComplete(proposer.ballot());
    }

    /** Succeeds when a quorum has promised the first ballot, and fails if the election fails. */
    public Future<Void> elected() {
        return elected.future();
    }

    /** Completes with the last ballot when the leadership ends. */
    public Future<Ballot> ended() {
        return ended.future();
    }

    /** Bugs would otherwise pass for ordinary failures. Only bugs throw the JDK's own runtime exceptions. */
    void reportIfBug(Throwable cause) {
        if (cause instanceof RuntimeException && cause.getClass().getName().startsWith("java.")) {
            env().listener().onInternalError(partition, cause);
        }
    }

    SentKeyFilter sentKeys() {
        return sentKeys;
    }

    /** Returns the probable next leader, once this leadership has ended. */
    int leaderHint() {
        return leaderHint;
    }

    void markVerified() {
        verified = true;
        env().listener().onVerified(partition, proposer.ballot());
    }

    public boolean isVerified() {
        return verified;
    }

    /** Returns how many keys await repair, summed over the replicas. */
    public int missedKeyCount() {
        return missedWrites.size();
    }

    public boolean isLeading() {
        return phase == Phase.LEADING || phase == Phase.PAUSED;
    }

    public boolean hasEnded() {
        return phase == Phase.ENDED;
    }

    public Ballot ballot() {
        return proposer.ballot();
    }

    public PartitionConfig config() {
        return proposer.config();
    }

    Proposer proposer() {
        return proposer;
    }

    public KeyCache cache() {
        return cache;
    }

    public WriteObservers observers() {
        return observers;
    }

    OperationIntake intake() {
        return intake;
    }

    IntentResolver intents() {
        return intents;
    }

    Quiescence quiescence() {
        return quiescence;
    }

    ReadConfirmation readConfirmation() {
        return readConfirmation;
    }

    Settlement settlement() {
        return settlement;
    }

    MissedWrites missedWrites() {
        return missedWrites;
    }

    BallotGenerator ballots() {
        return ballots;
    }

    SharedLeaderResources lane() {
        return lane;
    }

    public ReplicaEnvironment env() {
        return lane.env();
    }

    ConsensusSettings settings() {
        return env().settings();
    }

    long nowMillis() {
        return env().scheduler().nowMillis();
    }

    long wallClockMillis() {
        return env().scheduler().wallClockMillis();
    }

    private enum Phase {
        PREPARING,
        LEADING,
        /** Running tasks finish, but new tasks wait for a ballot renewal or a transfer. */
        PAUSED,
        ENDED
    }
}
