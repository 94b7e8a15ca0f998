package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.leader.OperationIntake.Caller;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.VectorClock;
import io.vertx.core.Future;
import java.util.ArrayList;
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
        markedDirty = !chosenRow.isStoredLocally() || hasTasks();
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
        if (!chosenRow.isKnown() || chosenRow.isExpired()) {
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
            queueBatch();
        }
    }

    private void answerRead(Caller caller, boolean confirmed) {
        if (ended || !confirmed) {
            leader.intake().respond(caller, Rejected.notLeader(leader.leaderHint()));
        } else if (!chosenRow.isKnown() || chosenRow.isExpired()) {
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
                .compose(known -> leader.watermark())
                .compose(this::applyBatch)
                .onFailure(cause -> leader.resign("a write batch failed: " + cause.getMessage()));
    }

    private Future<Void> applyBatch(PurgeWatermark watermark) {
        inFlight = leader.intake()
                .rejectOverdue(waiting.take(leader.settings().limits().recentIds()));
        if (!waiting.isEmpty()) {
            queueBatch();
        }
        WriteBatchApplier batch =
                leader.intake().newBatch(chosenRow.step(), chosenRow.state(watermark), watermark.fencingFloor());
        batch.expireIfDue();
        for (Caller caller : inFlight) {
            if (!caller.isRead()) {
                caller.setOutcome(batch.apply(
                        caller.request().operation(), caller.request().mayBeDuplicate()));
                respondIfRejected(caller);
            }
        }
        if (!batch.hasChanges()) {
            List<Caller> unchanged = inFlight;
            inFlight = List.of();
            unchanged.forEach(this::answerWhenConfirmed);
            return Future.succeededFuture();
        }
        return propose(batch.toRow(leader.intake()::isAnswered), "write").map(chosen -> {
            for (Caller caller : inFlight) {
                OperationOutcome outcome = caller.isRead() ? chosenRow.readOutcome() : caller.outcome();
                leader.intake().respond(caller, outcome, chosenRow.newestIdMillis());
            }
            inFlight = List.of();
            return null;
        });
    }

    /** Only a rejection is answered at once. A decline depends on the batch, which may never be chosen (F5). */
    private void respondIfRejected(Caller caller) {
        if (caller.outcome() instanceof Rejected rejected) {
            leader.intake().respond(caller, rejected);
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
        VectorClock clock = before.clock().tick(VectorClock.LOCAL);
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
        Optional<Future<Void>> hold = leader.observers().holdOn(key);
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
        waiting.takeAll().forEach(caller -> leader.intake().respond(caller, Rejected.notLeader(leaderHint)));
    }

    /** The operations that wait for the next batch. The list is allocated lazily, because most keys have none. */
    private static final class Backlog {
        private List<Caller> callers = List.of();

        void add(Caller caller) {
            if (callers.isEmpty()) {
                callers = new ArrayList<>(2);
            }
            callers.add(caller);
        }

        boolean isEmpty() {
            return callers.isEmpty();
        }

        /** Removes the oldest operations, up to {@code maxWrites} writes. */
        List<Caller> take(int maxWrites) {
            int writes = 0;
            int taken = 0;
            while (taken < callers.size() && writes < maxWrites) {
                writes += callers.get(taken++).isRead() ? 0 : 1;
            }
            List<Caller> first = callers.subList(0, taken);
            callers = taken == callers.size() ? List.of() : new ArrayList<>(callers.subList(taken, callers.size()));
            return first;
        }

        List<Caller> takeAll() {
            return take(Integer.MAX_VALUE);
        }
    }
}
