package io.trivet.core.consensus.key;

import io.trivet.core.consensus.apply.IntentApplier;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.limit.LimitName;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Runs the reads and writes of one key at its leader.
 *
 * <p>Learning, writing, repairing and purging are tasks that run one at a time (rule one-task-per-key). Writes that
 * arrive during a task form the next batch, and are answered when its row is chosen. A read of a known key needs no
 * task, only a confirmation of the leadership.
 *
 * <p>Every cached key has an instance, so keep this class small in memory.
 */
public final class KeyQueue {
    private final KeyContext context;
    private final Leadership leadership;
    private final Cache cache;
    private final Bytes key;
    private final SerialExecutor executor;
    private final ChosenRow chosenRow;
    private final Backlog waiting = new Backlog();
    private List<PendingOperation> inFlight = List.of();
    private boolean batchQueued;
    private boolean ended;
    private boolean markedDirty;
    private boolean rejectionScheduled;
    private int pendingReads;

    /** The cache that holds a queue. */
    public interface Cache {
        /** The key's local row may differ from its chosen row from now on. */
        void onMarkedDirty(KeyQueue queue);

        /** Accounts for a change in the size of the key's value. */
        void addBytes(long delta);

        /** Returns the metadata of the key's partition, which has a queue of its own. */
        Future<PartitionMetadata> metadata();

        boolean isKnown(Bytes key);

        /** Whether the last attempt to learn the key has ended with a {@link KeyInDoubtException}. */
        boolean isInDoubt(Bytes key);

        void setInDoubt(Bytes key, boolean inDoubt);
    }

    public KeyQueue(KeyContext context, Cache cache, Bytes key) {
        this.context = context;
        this.leadership = context.leadership();
        this.cache = cache;
        this.key = key;
        this.executor = new SerialExecutor(leadership, key);
        this.chosenRow = new ChosenRow(context, cache, key);
    }

    /** Runs the task after all earlier tasks. The next task starts when this task's future completes. */
    public <T> Future<T> enqueue(Supplier<Future<T>> task) {
        // Only a task can make the local row differ from the chosen row.
        if (!markedDirty && !ended) {
            markedDirty = true;
            cache.onMarkedDirty(this);
        }
        return executor.submit(task);
    }

    public boolean isMarkedDirty() {
        return markedDirty;
    }

    public boolean tryMarkClean() {
        markedDirty = !chosenRow.isClean() || hasTasks();
        return !markedDirty;
    }

    public void startWaitingTasks() {
        executor.start();
    }

    public boolean hasTasks() {
        return !executor.isIdle();
    }

    boolean hasWaitingWrite() {
        return waiting.operations().anyMatch(operation -> !operation.isRead());
    }

    boolean hasWaitingEndOfIntent() {
        return waiting.operations().anyMatch(IntentApplier::endsIntent);
    }

    public boolean isIdle() {
        return !hasTasks() && waiting.isEmpty() && pendingReads == 0;
    }

    public void submit(PendingOperation pending) {
        pending.answerFrom(chosenRow);
        if (pending.isRead()) {
            read(
                    pending,
                    loadWillConfirm()
                            ? Future.succeededFuture()
                            : context.confirmation().request());
        } else {
            addToNextBatch(pending);
        }
    }

    /** A load that starts now gets answers under this ballot from a quorum, which is all that a confirmation does. */
    private boolean loadWillConfirm() {
        return !chosenRow.isKnown()
                && !hasTasks()
                && !leadership.isPaused()
                && leadership.proposer().witness().completesAQuorum();
    }

    /** The confirmation must have been requested after the read arrived. The key may be learned in parallel. */
    private void read(PendingOperation pending, Future<Void> confirmed) {
        if (!chosenRow.isReadable()) {
            addToNextBatch(pending.withConfirmation(confirmed));
            return;
        }
        pendingReads++;
        confirmed.onComplete(result -> {
            pendingReads--;
            answerRead(pending, result.succeeded());
        });
    }

    private void addToNextBatch(PendingOperation pending) {
        if (ended) {
            pending.respond(Rejected.notLeader(leadership.leaderHint()));
        } else {
            waiting.add(pending);
            Optional<Intent> intent = chosenRow.intent();
            if (!hasTasks() && intent.isPresent() && IntentApplier.blocks(intent.get(), pending.operation())) {
                onBlocked(pending.operation());
            } else {
                queueBatch();
            }
        }
    }

    /** Rejects the operation soon, because a longer silence would look like a dead leader. The gateway resends it. */
    private void onBlocked(Operation operation) {
        context.intents().onBlocked(operation);
        if (!rejectionScheduled) {
            rejectionScheduled = true;
            leadership.env().scheduler().schedule(leadership.timeLimits().blockedMillis(), () -> {
                rejectionScheduled = false;
                waiting.takeAll(other -> !IntentApplier.endsIntent(other))
                        .forEach(pending -> pending.respond(Rejected.BLOCKED));
            });
        }
    }

    private void answerRead(PendingOperation pending, boolean confirmed) {
        if (ended || !confirmed) {
            pending.respond(Rejected.notLeader(leadership.leaderHint()));
        } else if (!chosenRow.isReadable()) {
            submit(pending);
        } else {
            pending.respond(chosenRow.readOutcome());
        }
    }

    private void queueBatch() {
        if (!batchQueued) {
            batchQueued = true;
            enqueue(this::runBatch);
        }
    }

    /** Deletes the value if it has expired. Every batch starts with that check, even an empty batch. */
    public Future<Void> expire() {
        return enqueue(this::runBatch);
    }

    private Future<Void> runBatch() {
        batchQueued = false;
        if (!chosenRow.isKnown()) {
            // A new leader loads both rows at the same time.
            cache.metadata();
        }
        return ensureKnown()
                .compose(known -> context.largeLocks().turn(chosenRow.row()))
                .compose(turn -> ended ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED) : cache.metadata())
                .compose(this::applyBatch)
                .onFailure(this::onBatchFailed);
    }

    private void onBatchFailed(Throwable cause) {
        if (cause instanceof KeyInDoubtException || cause == KeyLearner.NO_MEMORY) {
            Rejected rejected = cause == KeyLearner.NO_MEMORY
                    ? Rejected.overloaded(LimitName.LOADING_VALUES)
                    : Rejected.because(Reason.DAMAGED);
            waiting.takeAll(any -> true).forEach(pending -> pending.respond(rejected));
        } else {
            leadership.resign("a write batch failed: " + cause.getMessage());
        }
    }

    private Future<Void> applyBatch(PartitionMetadata metadata) {
        KeyBatch batch = new KeyBatch(context, key, chosenRow, metadata);
        inFlight = batch.operations();
        batch.takeFrom(waiting, leadership.settings().limits().recentIds());
        if (!waiting.isEmpty()) {
            continueAfter(batch.intent());
        }
        Optional<Row> row = batch.row();
        if (row.isEmpty()) {
            inFlight = List.of();
            batch.operations().forEach(this::answerWhenConfirmed);
            return Future.succeededFuture();
        }
        return propose(row.get(), "write").map(chosen -> {
            batch.respond(row.get());
            inFlight = List.of();
            return null;
        });
    }

    /** Blocked operations need no batch of their own. The step that ends the intent brings one. */
    private void continueAfter(Optional<Intent> intent) {
        if (intent.isEmpty() || waiting.operations().anyMatch(other -> !IntentApplier.blocks(intent.get(), other))) {
            queueBatch();
        } else {
            waiting.operations().forEach(this::onBlocked);
        }
    }

    private void answerWhenConfirmed(PendingOperation pending) {
        if (pending.isRead()) {
            read(pending, pending.confirmation());
            return;
        }
        context.confirmation()
                .request()
                .onSuccess(confirmed -> pending.respond(pending.outcome()))
                .onFailure(cause -> pending.respond(Rejected.notLeader(leadership.leaderHint())));
    }

    /** Writes the content that {@code change} computes, if any, and returns the row that is chosen afterwards. */
    public Future<Optional<Row>> rewrite(Function<Optional<Row>, Optional<KeyState.Content>> change) {
        return enqueue(() -> ensureKnown().compose(known -> {
            Optional<KeyState.Content> content = change.apply(chosenRow.row());
            return content.isEmpty()
                    ? Future.succeededFuture(chosenRow.row())
                    : propose(nextRow(content.get()), "rewrite").map(chosen -> chosenRow.row());
        }));
    }

    private Row nextRow(KeyState.Content content) {
        KeyState before = chosenRow.state(PartitionMetadata.NONE);
        RowStamp stamp = new RowStamp(leadership.ballot(), chosenRow.step() + 1);
        KeyClock clock = KeyClock.of(before.fencingNumber() + 1);
        long version = before.version() + 1;
        long writtenAt = leadership.wallClockMillis();
        return new Row(stamp, new KeyState(content, stamp, version, KeyState.NEVER, writtenAt, clock, before.recent()));
    }

    /** Learns the chosen row if necessary. Call this only from a task. */
    public Future<Void> ensureKnown() {
        return chosenRow.isKnown() ? Future.succeededFuture() : new KeyLearner(context, cache, this).learn();
    }

    /** Replicates a new row until it is chosen. Call this only from a task. */
    Future<Void> propose(Row next, String reason) {
        Optional<Future<Void>> hold = context.sent().observers().firstHold(each -> each.holdOn(key, next));
        if (hold.isEmpty()) {
            return new AcceptRound(leadership, context.sent(), this, next).start(reason);
        }
        return hold.get()
                .compose(released -> ended
                        ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED)
                        : new AcceptRound(leadership, context.sent(), this, next).start(reason));
    }

    /** Makes the local replica store exactly the chosen row. Call this only from a task. */
    public Future<Void> ensureStoredLocally() {
        return ensureKnown()
                .compose(known -> chosenRow.isStoredLocally()
                        ? Future.succeededFuture()
                        : new LocalRepair(leadership, context.sent().keys(), this).run());
    }

    /**
     * Supersedes an orphan with the chosen state, so that no later leader can choose it. Call this only from a task.
     */
    public Future<Void> overwriteOrphan() {

        if (chosenRow.row().isPresent()) {
            return propose(chosenRow.row().get().withBallot(leadership.ballot()), "restamp over an orphan");
        }
        return cache.metadata().compose(metadata -> {
            RowStamp first = new RowStamp(leadership.ballot(), 1);
            return propose(
                    new Row(first, chosenRow.state(metadata).withWrittenAt(leadership.wallClockMillis())),
                    "tombstone over an orphan");
        });
    }

    /** Replaces the metadata of the partition, if this is its queue. */
    public Future<Void> updateMetadata(UnaryOperator<PartitionMetadata> raise) {
        return enqueue(() -> ensureKnown().compose(known -> {
            PartitionMetadata present = PartitionMetadata.of(chosenRow.row());
            PartitionMetadata raised = raise.apply(present);
            RowStamp next = new RowStamp(leadership.ballot(), chosenRow.step() + 1);
            return raised.equals(present)
                    ? Future.succeededFuture()
                    : propose(new Row(next, raised.toState()), "partition metadata");
        }));
    }

    public Bytes key() {
        return key;
    }

    public ChosenRow chosenRow() {
        return chosenRow;
    }

    /** Handles the end of the leadership: writes in flight have an unknown outcome, and the rest is redirected. */
    public void end(int leaderHint) {
        ended = true;
        executor.end();
        inFlight.forEach(pending ->
                pending.respond(pending.isRead() ? Rejected.notLeader(leaderHint) : new OperationOutcome.Unknown()));
        waiting.takeAll(any -> true).forEach(pending -> pending.respond(Rejected.notLeader(leaderHint)));
    }
}
