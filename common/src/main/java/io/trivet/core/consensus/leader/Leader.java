package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Function;

/**
 * The leadership of one partition, from its prepare to its end: takes operations to their keys' queues, and keeps what
 * they share. A new leadership is a new object; nothing is carried over but what a leader that prepares again may keep
 * ({@link BallotRenewal}).
 */
public final class Leader {
    private final LaneContext lane;
    private final int partition;
    private final BallotGenerator ballots;
    private final KeyCache cache;
    private final ReadConfirmation readConfirmation = new ReadConfirmation(this);
    private final MissedWrites missedWrites;
    private final OperationIntake intake = new OperationIntake(this);
    private final LeaderMaintenance maintenance = new LeaderMaintenance(this);
    private final Quiescence quiescence = new Quiescence(this);
    private final SentKeyFilter sentKeys = new SentKeyFilter();
    private final Promise<Void> elected = Promise.promise();
    private final Promise<Ballot> ended = Promise.promise();
    private Phase phase = Phase.PREPARING;
    private Proposer proposer;
    private boolean verified;
    private int leaderHint = Rejected.NO_HINT;

    /** One that will prepare this ballot when it is told to: whoever makes it must know it before it does anything. */
    public Leader(LaneContext lane, int partition, PartitionConfig config, Ballot ballot, BallotGenerator ballots) {
        this.lane = lane;
        this.cache = new KeyCache(this);
        this.partition = partition;
        this.ballots = ballots;
        this.proposer = new Proposer(lane.env(), partition, config, ballot, this::onRefused);
        this.missedWrites = new MissedWrites(lane.env().settings().limits().missedKeys());
    }

    public void prepare() {
        Preparation.of(proposer)
                .onSuccess(promises -> onElected())
                .onFailure(cause -> end("no quorum promised: " + cause.getMessage(), Rejected.NO_HINT));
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

    // ---------------------------------------------------------------- operations

    public Future<OperationResponse> execute(OperationRequest request) {
        return intake.submit(request);
    }

    /** Replaces a key's content by what this makes of it, if it makes anything: how the cluster map is changed. */
    public Future<Optional<Row>> rewrite(Bytes key, Function<Optional<Row>, Optional<KeyState.Content>> change) {
        return new Rewriting(this, key).by(change);
    }

    /** Completes when a quorum, asked after this call, has confirmed the leadership. */
    public Future<Void> confirmLeadership() {
        return phase == Phase.ENDED
                ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED)
                : readConfirmation.request();
    }

    /** What remains of purged keys: to be known before anything is said or written of an absent key. */
    Future<PurgeWatermark> watermark() {
        KeyQueue watermark = cache.get(PurgeWatermark.KEY);
        return watermark.chosenRow().isKnown()
                ? Future.succeededFuture(PurgeWatermark.of(watermark.chosenRow().row()))
                : watermark
                        .enqueue(watermark::ensureKnown)
                        .map(known -> PurgeWatermark.of(watermark.chosenRow().row()));
    }

    // ---------------------------------------------------------------- holding still

    boolean mayStartTask(Bytes key) {
        return phase == Phase.LEADING || phase == Phase.PAUSED && key.equals(PurgeWatermark.KEY);
    }

    /** Begins no step from now on, and runs this when none is under way any more. */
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

    /** Begins nothing for now: it prepares again, perhaps, and its ballot is promised by nobody yet. */
    public boolean isPaused() {
        return phase == Phase.PAUSED;
    }

    /** The next turn of the leadership is under this claim; nothing of the former counts any more. */
    Proposer replaceProposer(PartitionConfig config, Ballot ballot) {
        proposer.end();
        proposer = new Proposer(env(), partition, config, ballot, this::onRefused);
        sentKeys.clear();
        return proposer;
    }

    /** Somebody else may have written: nothing that was known counts. */
    void invalidateCache() {
        verified = false;
        readConfirmation.failAll();
        cache.clear(Rejected.NO_HINT);
    }

    /** A newer config, of which this worker is still a member: prepares in its epoch and keeps what it knows. */
    public void reconfigure(PartitionConfig config) {
        if (phase == Phase.ENDED || config.epoch() <= proposer.config().epoch()) {
            return;
        }
        if (phase == Phase.PREPARING) {
            resign("a newer config came while preparing");
        } else if (phase == Phase.PAUSED) {
            retryLater(() -> reconfigure(config));
        } else {
            new BallotRenewal(this).renew(config).onFailure(cause -> retryLater(() -> reconfigure(config)));
        }
    }

    private void retryLater(Runnable task) {
        env().scheduler().schedule(settings().times().resendMillis(), task);
    }

    // ---------------------------------------------------------------- the end

    /** Hands the partition over: nothing is unknown, and the rest goes to that worker. */
    public Future<Void> transferTo(int to) {
        if (phase != Phase.LEADING) {
            return Future.failedFuture(new ConsensusException("not leading now"));
        }
        Promise<Void> transferred = Promise.promise();
        pause(() -> {
            end("yielded to " + to, to);
            transferred.tryComplete();
        });
        env().scheduler().schedule(settings().times().prepareTimeoutMillis(), () -> {
            resume();
            transferred.tryFail("steps under way did not end in time");
        });
        return transferred.future();
    }

    public void resign(String reason) {
        end(reason, Rejected.NO_HINT);
    }

    private void onRefused(Ballot by) {
        ballots.observe(by);
        end("refused by " + by, by.worker());
    }

    private void end(String reason, int to) {
        if (phase == Phase.ENDED) {
            return;
        }
        phase = Phase.ENDED;
        leaderHint = to;
        proposer.end();
        env().listener().onLeadershipEnded(partition, proposer.ballot(), reason);
        cache.clear(leaderHint);
        readConfirmation.failAll();
        intake.end(leaderHint);
        elected.tryFail(new ConsensusException(reason));
        ended.tryComplete(proposer.ballot());
    }

    /** Completes when a quorum has promised; fails when the attempt has failed. */
    public Future<Void> elected() {
        return elected.future();
    }

    /** Completes when the leadership is over. */
    public Future<Ballot> ended() {
        return ended.future();
    }

    // ---------------------------------------------------------------- what its parts share

    SentKeyFilter sentKeys() {
        return sentKeys;
    }

    /** Where to go when this leadership is over. */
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

    /** How many keys are noted as missing at some member. */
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

    OperationIntake intake() {
        return intake;
    }

    Quiescence quiescence() {
        return quiescence;
    }

    ReadConfirmation readConfirmation() {
        return readConfirmation;
    }

    MissedWrites missedWrites() {
        return missedWrites;
    }

    BallotGenerator ballots() {
        return ballots;
    }

    LaneContext lane() {
        return lane;
    }

    ReplicaEnvironment env() {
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

    /** How far a leadership has come. From its end there is no way back. */
    enum Phase {
        PREPARING,
        LEADING,
        /** Begins no step; those under way are finished. */
        PAUSED,
        ENDED
    }

    /** How a leader holds still: it begins no step, and is told when none is under way any more. */
    static final class Quiescence {
        private final Leader leader;
        private int runningTasks;
        private Runnable whenIdle = () -> {};

        Quiescence(Leader leader) {
            this.leader = leader;
        }

        void taskStarted() {
            runningTasks++;
        }

        void taskFinished() {
            runningTasks = Math.max(0, runningTasks - 1);
            check();
        }

        /** Something ended that a leader which holds still waits for. */
        void check() {
            if (leader.isPaused() && isIdle()) {
                whenIdle.run();
            }
        }

        private boolean isIdle() {
            return runningTasks == 0 && leader.readConfirmation().isIdle();
        }

        void await(Runnable callback) {
            whenIdle = callback;
            check();
        }

        void cancel() {
            whenIdle = () -> {};
        }
    }
}
