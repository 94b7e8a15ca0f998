package io.trivet.core.consensus.election;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.protocol.TimeLimits;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.IntPredicate;

/**
 * One node's right to lead a partition, from its election to its end. It knows ballots and phases, but no rows.
 *
 * <p>A leadership can span several ballots ({@link BallotRenewal}), but it never restarts once it has ended.
 */
public final class Leadership {

    private final ReplicaEnvironment env;
    private final int partition;
    private final BallotGenerator ballots;
    private final Listener listener;
    private final RunningWork runningWork = new RunningWork();
    private final Promise<Void> elected = Promise.promise();
    private final Promise<Ballot> ended = Promise.promise();
    private Phase phase = Phase.PREPARING;
    private Proposer proposer;
    private Ballot uninterruptedSince;
    private boolean verified;
    private boolean distrustsOwnRows;
    private boolean resolvesDoubts;
    private long expiredUpTo;
    private int leaderHint = Rejected.NO_HINT;

    /** Learns of these changes after they have happened. */
    public interface Listener {
        void onElected();

        /** No replica has promised the new ballot yet. */
        void onNewBallot();

        /** Another leader may have changed rows between two ballots of this leadership. */
        void onInterrupted();

        void onOwnRowsDistrusted();

        void onResumed();

        void onEnded(String reason);
    }

    /** Sends nothing yet. Register the leadership before you call {@link #prepare}, which may end it immediately. */
    public Leadership(
            ReplicaEnvironment env,
            int partition,
            PartitionConfig config,
            Ballot ballot,
            BallotGenerator ballots,
            Listener listener) {
        this.env = env;
        this.partition = partition;
        this.ballots = ballots;
        this.listener = listener;
        this.proposer = new Proposer(env, partition, config, ballot, this::onRefused);
        this.uninterruptedSince = ballot;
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
        env.listener().onElected(partition, proposer.ballot(), proposer.config());
        elected.tryComplete();
        listener.onElected();
    }

    /** Succeeds once no former leader can store a row on any of these replicas. */
    public Future<Void> awaitPromises(IntPredicate replicas) {
        return proposer.awaitPromises(proposer.replicas().filter(replicas));
    }

    /** Succeeds once all running writes have ended, and a higher ballot has won. */
    public Future<Void> renewBallot() {
        return new BallotRenewal(this, ballots).renew(config());
    }

    /**
     * Running tasks may need the metadata to finish, so its key is exempt from a pause until they have. After that, the
     * ballot may be a new one that no replica has promised yet.
     */
    public boolean mayStartTask(Bytes key) {
        return phase == Phase.LEADING
                || phase == Phase.PAUSED && key.equals(PartitionMetadata.KEY) && runningWork.hasTasks();
    }

    /** Stops starting tasks and confirmations, and calls back when the running ones have finished. */
    void pause(Runnable whenIdle) {
        if (phase == Phase.LEADING) {
            phase = Phase.PAUSED;
            runningWork.awaitIdle(whenIdle);
        }
    }

    void resume() {
        if (phase == Phase.PAUSED) {
            phase = Phase.LEADING;
            runningWork.stopWaiting();
            listener.onResumed();
        }
    }

    /** While this is true, {@link #ballot} may be a new ballot that no replica has promised yet. */
    public boolean isPaused() {
        return phase == Phase.PAUSED;
    }

    /** Switches to a new ballot. Responses to the former ballot are ignored from now on. */
    Proposer replaceProposer(PartitionConfig config, Ballot ballot) {
        proposer.end();
        proposer = new Proposer(env, partition, config, ballot, this::onRefused);
        listener.onNewBallot();
        return proposer;
    }

    void onInterrupted() {
        verified = false;
        uninterruptedSince = ballot();
        listener.onInterrupted();
    }

    /** Whether no other leader or config has come between one of its own ballots and the current one. */
    public boolean isUnchangedSince(Ballot own) {
        return own.epoch() == ballot().epoch() && !own.isBelow(uninterruptedSince);
    }

    /** Renews the ballot in the epoch of a newer config. */
    public void reconfigure(PartitionConfig config) {
        if (phase == Phase.ENDED || config.epoch() <= proposer.config().epoch()) {
            return;
        }
        if (phase == Phase.PREPARING) {
            resign("the replicas changed during the election");
        } else if (phase == Phase.PAUSED) {
            env.scheduler().schedule(settings().times().resendMillis(), () -> reconfigure(config));
        } else {
            // The old config may have lost its quorum. Steady reads would then keep every further renewal waiting.
            new BallotRenewal(this, ballots)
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
        env.scheduler().schedule(timeLimits().electionMillis(), () -> {
            resume();
            transferred.tryFail("running operations did not finish in time");
        });
        return transferred.future();
    }

    public void resign(String reason) {
        end(reason, Rejected.NO_HINT);
    }

    /** Resigns, which drops the leader's memory. The next leader loads the keys from the replicas again. */
    public void onViolation(String facts) {
        env.listener().onViolation("the leader of partition " + partition + " under " + ballot() + " " + facts);
        resign("a self-check has failed");
    }

    /**
     * Stops lists and backups until a verification has compared all rows, because a bad page rarely holds only one
     * (rule compare-all-after-damage).
     */
    public void distrustOwnRows() {
        if (!distrustsOwnRows && !hasEnded()) {
            distrustsOwnRows = true;
            listener.onOwnRowsDistrusted();
        }
    }

    public boolean distrustsOwnRows() {
        return distrustsOwnRows;
    }

    public void reportDamage(Bytes key, int worker, RowDamage.Kind kind) {
        env.listener().onDamage(new RowDamage(partition, key, worker, kind));
        if (worker == env.self() && kind == RowDamage.Kind.WRONG) {
            distrustOwnRows();
        }
    }

    /** Only an operator may allow this, because the newest readable row can be outdated or deleted. */
    public void setResolvesDoubts(boolean resolves) {
        resolvesDoubts = resolves;
    }

    public boolean resolvesDoubts() {
        return resolvesDoubts;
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
        runningWork.stopWaiting();
        listener.onEnded(reason);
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
    public void reportIfBug(Throwable cause) {
        if (cause instanceof RuntimeException && cause.getClass().getName().startsWith("java.")) {
            env.listener().onInternalError(partition, cause);
        }
    }

    /** Returns the probable next leader, once this leadership has ended. */
    public int leaderHint() {
        return leaderHint;
    }

    public void markVerified() {
        verified = true;
        distrustsOwnRows = false;
        env.listener().onVerified(partition, proposer.ballot());
    }

    public boolean isVerified() {
        return verified && !distrustsOwnRows;
    }

    /** Whether only damage can keep the local replica from storing the chosen row of a key that is not cached. */
    public boolean wasVerified() {
        return verified;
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

    public Proposer proposer() {
        return proposer;
    }

    public Witness witness() {
        return proposer.witness();
    }

    public int partition() {
        return partition;
    }

    public RunningWork runningWork() {
        return runningWork;
    }

    public ReplicaEnvironment env() {
        return env;
    }

    public ConsensusSettings settings() {
        return env.settings();
    }

    public TimeLimits timeLimits() {
        return proposer.timeLimits();
    }

    public long nowMillis() {
        return env.scheduler().nowMillis();
    }

    public long wallClockMillis() {
        return wallClockMillis(env.scheduler().wallClockMillis());
    }

    /** Is never before {@link #expiredUpTo} (rule follow-the-stored-time), unless that is a wrong time. */
    public long wallClockMillis(long clock) {
        return Math.max(clock, Math.min(expiredUpTo, clock + Scheduler.MAX_CLOCK_SKEW_MILLIS));
    }

    /** Returns the time from the partition's chosen metadata. */
    public long expiredUpTo() {
        return expiredUpTo;
    }

    public void setExpiredUpTo(long millis) {
        expiredUpTo = millis;
    }

    private enum Phase {
        PREPARING,
        LEADING,
        /** Running tasks finish, but new tasks wait for a ballot renewal or a transfer. */
        PAUSED,
        ENDED
    }
}
