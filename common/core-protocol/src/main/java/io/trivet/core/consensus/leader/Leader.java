package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.ReadConfirmation;
import io.trivet.core.consensus.key.FinishedOperations;
import io.trivet.core.consensus.key.IntentResolver;
import io.trivet.core.consensus.key.KeyContext;
import io.trivet.core.consensus.maintenance.LeaderMaintenance;
import io.trivet.core.consensus.maintenance.ScanPacer;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ScrubProgress;
import io.trivet.core.consensus.tracking.SentRows;
import io.trivet.core.consensus.tracking.WriteObservers;
import io.trivet.core.data.Author;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.sharing.SharingCache;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.OptionalLong;

/** Puts together the parts that lead one partition, and passes the events of its {@link Leadership} on to them. */
public final class Leader {
    private final Leadership leadership;
    private final LimitRegistry limits;
    private final ReadConfirmation confirmation;
    private final SentRows sent;
    private final IntentResolver intents;
    private final KeyCache cache;
    private final OperationIntake intake;
    private final LeaderMaintenance maintenance;
    private final ScanPacer scans;

    /** Sends nothing yet. Register the leader before you call {@link Leadership#prepare}, which may end it at once. */
    public Leader(LaneResources lane, int partition, PartitionConfig config, Ballot ballot, BallotGenerator ballots) {
        this.leadership = new Leadership(lane.env(), partition, config, ballot, ballots, new Events());
        this.limits = lane.limits().newScope(partition);
        this.confirmation = new ReadConfirmation(leadership, lane.confirmations());
        this.sent = new SentRows(limits.open(
                LimitName.MISSED_KEYS, leadership.settings().limits().missedKeys()));
        this.intents = new IntentResolver(leadership, this::execute);
        FinishedOperations finished = new FinishedOperations();
        KeyContext keys = new KeyContext(
                leadership,
                confirmation,
                sent,
                intents,
                finished,
                new SharingCache(),
                new HistoryRules.Cache(),
                lane.largeLocks(),
                lane.cacheBudget());
        this.cache = new KeyCache(keys, limits, lane.cacheBudget(), lane.packedRows());
        this.intake = new OperationIntake(leadership, limits, cache, finished);
        this.scans = lane.scans();
        this.maintenance = new LeaderMaintenance(leadership, cache, sent, scans);
    }

    public Future<OperationResponse> execute(OperationRequest request) {
        scans.countOperation();
        Optional<Future<Void>> hold = observers().firstHold(each -> each.holdOn(request.operation()));
        if (hold.isEmpty()) {
            return intake.submit(request);
        }
        return Future.any(
                        hold.get(),
                        leadership
                                .env()
                                .scheduler()
                                .delay(leadership.timeLimits().blockedMillis()))
                .map(new OperationResponse(Rejected.BLOCKED, 0));
    }

    /** Reads a key for this worker itself. It waits for an intent, but not longer than for a quorum. */
    public Future<OperationOutcome> read(Bytes key) {
        long deadlineMillis =
                leadership.nowMillis() + leadership.settings().times().quorumTimeoutMillis();
        return execute(key, new Operation.Action.Get(), deadlineMillis);
    }

    /** Runs a read or a step for this worker itself, and waits for intents until the deadline. */
    public Future<OperationOutcome> execute(Bytes key, Operation.Action action, long deadlineMillis) {
        Operation operation = ownOperation(key, action);
        return execute(new OperationRequest(leadership.partition(), operation, false, false, deadlineMillis, 0))
                .compose(response -> response.outcome().equals(Rejected.BLOCKED)
                        ? execute(key, action, deadlineMillis)
                        : Future.succeededFuture(response.outcome()));
    }

    /** Treats the key's intent as if it blocked a read. */
    public void abortIntentWhenOverdue(Bytes key) {
        intents.onBlocked(ownOperation(key, new Operation.Action.Get()));
    }

    private static Operation ownOperation(Bytes key, Operation.Action action) {
        return new Operation(OperationId.NONE, key, action, Precondition.NONE, 0, 0, OperationId.NONE, Author.UNKNOWN);
    }

    public Future<ScrubProgress> scrubNow(Bytes from, boolean resolvesDoubts) {
        return maintenance.scrubNow(from, resolvesDoubts);
    }

    /** Returns how many keys await repair, summed over the replicas. */
    public int missedKeyCount() {
        return sent.missed().size();
    }

    /** Returns the other replicas that may lack many rows. */
    public WorkerSet replicasBehind() {
        return maintenance.replicasBehind();
    }

    /** Lists may leave out the values that expire up to this time, without deleting them, unless it is empty. */
    public OptionalLong expiryCutoff() {
        return maintenance.expiryCutoff();
    }

    public long tombstoneCount() {
        return maintenance.tombstoneCount();
    }

    /** Whether tombstones may be overdue because a replica is or was missing. */
    public boolean hasPurgeBacklog() {
        return maintenance.hasPurgeBacklog();
    }

    public Leadership leadership() {
        return leadership;
    }

    public ReadConfirmation confirmation() {
        return confirmation;
    }

    public KeyCache cache() {
        return cache;
    }

    public WriteObservers observers() {
        return sent.observers();
    }

    private final class Events implements Leadership.Listener {
        @Override
        public void onElected() {
            intake.open();
            maintenance.runSoon();
        }

        @Override
        public void onNewBallot() {
            sent.onNewBallot();
        }

        /** Discards all knowledge of rows. */
        @Override
        public void onInterrupted() {
            observers().clear();
            confirmation.failAll();
            cache.clear(Rejected.NO_HINT);
        }

        @Override
        public void onOwnRowsDistrusted() {
            observers().clear();
            maintenance.runSoon();
        }

        @Override
        public void onResumed() {
            cache.startWaitingTasks();
            confirmation.resume();
            maintenance.runSoon();
        }

        @Override
        public void onEnded(String reason) {
            observers().clear();
            leadership.env().listener().onLeadershipEnded(leadership.partition(), leadership.ballot(), reason);
            cache.clear(leadership.leaderHint());
            confirmation.failAll();
            intake.end();
            limits.close();
        }
    }
}
