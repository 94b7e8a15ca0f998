package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.leader.OperationIntake.Caller;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Runs the reads and writes of one key at its leader.
 *
 * <p>Learning, writing, repairing and purging are tasks that run one at a time (F6). Writes that arrive during a task
 * form the next batch, and are answered when its row is chosen. A read of a known key needs no task, only
 * a {@link ReadConfirmation}.
 *
 * <p>Every cached key has an instance, so keep this class small in memory.
 */
final class KeyQueue {
    private final Leader leader;
    private final Bytes key;
    private final SerialExecutor executor;
    private final ChosenRow chosenRow;
    private final Backlog waiting = new Backlog();
    private List<Caller> inFlight = List.of();
    private boolean batchQueued;
    private boolean ended;
    private boolean markedDirty;
    private boolean rejectionScheduled;
    private int pendingReads;

    KeyQueue(Leader leader, Bytes key) {
        this.leader = leader;
        this.key = key;
        this.executor = new SerialExecutor(leader, key);
        this.chosenRow = new ChosenRow(leader, key);
    }

    /** Runs the task after all earlier tasks. The next task starts when this task's future completes. */
    <T> Future<T> enqueue(Supplier<Future<T>> task) {
        // Only a task can make the local row differ from the chosen row.
        if (!markedDirty && !ended) {
            markedDirty = true;
            leader.cache().onMarkedDirty(this);
        }
        return executor.submit(task);
    }

    boolean isMarkedDirty() {
        return markedDirty;
    }

    boolean tryMarkClean() {
        markedDirty = !chosenRow.isClean() || hasTasks();
        return !markedDirty;
    }

    void startWaitingTasks() {
        executor.start();
    }

    boolean hasTasks() {
        return !executor.isIdle();
    }

    boolean isIdle() {
        return !hasTasks() && waiting.isEmpty() && pendingReads == 0;
    }

    void submit(Caller caller) {
        if (caller.isRead()) {
            read(caller, leader.confirmLeadership());
        } else {
            addToNextBatch(caller);
        }
    }

    /** The confirmation must have been requested after the read arrived. The key may be learned in parallel. */
    private void read(Caller caller, Future<Void> confirmed) {
        if (!chosenRow.isReadable()) {
            addToNextBatch(caller.withConfirmation(confirmed));
            return;
        }
        pendingReads++;
        confirmed.onComplete(result -> {
            pendingReads--;
            answerRead(caller, result.succeeded());
        });
    }

    private void addToNextBatch(Caller caller) {
        if (ended) {
            leader.intake().respond(caller, Rejected.notLeader(leader.leaderHint()));
        } else {
            waiting.add(caller);
            Optional<Intent> intent = chosenRow.intent();
            if (!hasTasks() && intent.isPresent() && IntentApplier.blocks(intent.get(), caller.operation())) {
                onBlocked(caller.operation());
            } else {
                queueBatch();
            }
        }
    }

    /** Rejects the operation soon, because a longer silence would look like a dead leader. The gateway resends it. */
    private void onBlocked(Operation operation) {
        leader.intents().onBlocked(operation);
        if (!rejectionScheduled) {
            rejectionScheduled = true;
            leader.env().scheduler().schedule(leader.settings().times().blockedMillis(), () -> {
                rejectionScheduled = false;
                waiting.takeAll(other -> !IntentApplier.endsIntent(other))
                        .forEach(caller -> leader.intake().respond(caller, Rejected.BLOCKED));
            });
        }
    }

    private void answerRead(Caller caller, boolean confirmed) {
        if (ended || !confirmed) {
            leader.intake().respond(caller, Rejected.notLeader(leader.leaderHint()));
        } else if (!chosenRow.isReadable()) {
            submit(caller);
        } else {
            leader.intake().respond(caller, chosenRow.readOutcome());
        }
    }

    private void queueBatch() {
        if (!batchQueued) {
            batchQueued = true;
            enqueue(this::runBatch);
        }
    }

    /** Deletes the value if it has expired. Every batch starts with that check, even an empty batch. */
    Future<Void> expire() {
        return enqueue(this::runBatch);
    }

    private Future<Void> runBatch() {
        batchQueued = false;
        if (!chosenRow.isKnown()) {
            // A new leader loads both rows at the same time.
            leader.watermark();
        }
        return ensureKnown()
                .compose(known -> leader.lane().largeLocks().turn(chosenRow.row()))
                .compose(turn -> ended ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED) : leader.watermark())
                .compose(this::applyBatch)
                .onFailure(cause -> leader.resign("a write batch failed: " + cause.getMessage()));
    }

    private Future<Void> applyBatch(PurgeWatermark watermark) {
        KeyBatch batch = new KeyBatch(leader, key, chosenRow, watermark);
        inFlight = batch.callers();
        batch.takeFrom(waiting, leader.settings().limits().recentIds());
        if (!waiting.isEmpty()) {
            continueAfter(batch.intent());
        }
        Optional<Row> row = batch.row();
        if (row.isEmpty()) {
            inFlight = List.of();
            batch.callers().forEach(this::answerWhenConfirmed);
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

    private void answerWhenConfirmed(Caller caller) {
        if (caller.isRead()) {
            read(caller, caller.confirmation());
            return;
        }
        leader.confirmLeadership()
                .onSuccess(confirmed -> leader.intake().respond(caller, caller.outcome()))
                .onFailure(cause -> leader.intake().respond(caller, Rejected.notLeader(leader.leaderHint())));
    }

    /** See {@link Leader#rewrite}. */
    Future<Optional<Row>> rewrite(Function<Optional<Row>, Optional<KeyState.Content>> change) {
        return enqueue(() -> ensureKnown().compose(known -> {
            Optional<KeyState.Content> content = change.apply(chosenRow.row());
            return content.isEmpty()
                    ? Future.succeededFuture(chosenRow.row())
                    : propose(nextRow(content.get()), "rewrite").map(chosen -> chosenRow.row());
        }));
    }

    private Row nextRow(KeyState.Content content) {
        KeyState before = chosenRow.state(PurgeWatermark.NONE);
        RowStamp stamp = new RowStamp(leader.ballot(), chosenRow.step() + 1);
        KeyClock clock = KeyClock.of(before.fencingNumber() + 1);
        long version = before.version() + 1;
        long writtenAt = leader.wallClockMillis();
        return new Row(stamp, new KeyState(content, stamp, version, KeyState.NEVER, writtenAt, clock, before.recent()));
    }

    /** Learns the chosen row if necessary. Call this only from a task. */
    Future<Void> ensureKnown() {
        return chosenRow.isKnown() ? Future.succeededFuture() : new KeyLearner(leader, key).learn(this);
    }

    /** Replicates a new row until it is chosen. Call this only from a task. */
    Future<Void> propose(Row next, String reason) {
        Optional<Future<Void>> hold = leader.observers().holdOn(key, next);
        if (hold.isEmpty()) {
            return new AcceptRound(leader, this, next).start(reason);
        }
        return hold.get()
                .compose(released -> ended
                        ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED)
                        : new AcceptRound(leader, this, next).start(reason));
    }

    /** Makes the local replica store exactly the chosen row. Call this only from a task. */
    Future<Void> ensureStoredLocally() {
        return ensureKnown()
                .compose(known -> chosenRow.isStoredLocally()
                        ? Future.succeededFuture()
                        : KeyRepair.repairLocalReplica(leader, this));
    }

    /**
     * Supersedes an orphan with the chosen state, so that no later leader can choose it. Call this only from a task.
     */
    Future<Void> overwriteOrphan() {
        // Never adopt the orphan: clients may already have read the chosen row (F16).
        if (chosenRow.row().isPresent()) {
            return propose(chosenRow.row().get().withBallot(leader.proposer().ballot()), "restamp over an orphan");
        }
        return leader.watermark().compose(watermark -> {
            RowStamp first = new RowStamp(leader.proposer().ballot(), 1);
            return propose(
                    new Row(first, chosenRow.state(watermark).withWrittenAt(leader.wallClockMillis())),
                    "tombstone over an orphan");
        });
    }

    /** Replaces the watermark, if this is its queue. */
    Future<Void> raiseWatermark(UnaryOperator<PurgeWatermark> raise) {
        return enqueue(() -> ensureKnown().compose(known -> {
            PurgeWatermark present = PurgeWatermark.of(chosenRow.row());
            PurgeWatermark raised = raise.apply(present);
            RowStamp next = new RowStamp(leader.ballot(), chosenRow.step() + 1);
            return raised.equals(present)
                    ? Future.succeededFuture()
                    : propose(new Row(next, raised.toState(leader.wallClockMillis())), "purge watermark");
        }));
    }

    Bytes key() {
        return key;
    }

    ChosenRow chosenRow() {
        return chosenRow;
    }

    /** Handles the end of the leadership: writes in flight have an unknown outcome, and the rest is redirected. */
    void end(int leaderHint) {
        ended = true;
        executor.end();
        inFlight.forEach(caller -> leader.intake()
                .respond(caller, caller.isRead() ? Rejected.notLeader(leaderHint) : new OperationOutcome.Unknown()));
        waiting.takeAll(any -> true).forEach(caller -> leader.intake().respond(caller, Rejected.notLeader(leaderHint)));
    }
}
