package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.leader.OperationIntake.Caller;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * One key at its leader: the queue in which everything that happens to it takes its turn.
 *
 * <pre>
 *   unknown --learn--> a quorum has no row ------------------------> known (absent)
 *                      the highest row is on a quorum -------------> known (row)
 *                      the highest row is on fewer: restamp it ----> known (row), once a quorum has it
 *   known   --fold---> changed: one step for all ------------------> known (row), then every caller is answered
 *                      unchanged: a confirmation ------------------> known, then every caller is answered
 *   known   --read---> a confirmation -----------------------------> known, then answered with what is known then
 *   known   --settle-> until the own acceptor holds exactly it ----> known and held: it may be forgotten
 *   known   --repair-> a member has less: push; more: restamp -----> known
 *   known   --purge--> every member has exactly this tombstone ----> known (absent)
 * </pre>
 *
 * A step once sent is finished before the next turn begins, whatever became of the operation that asked for it.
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
    private int pendingReads;

    KeyQueue(Leader leader, Bytes key) {
        this.leader = leader;
        this.key = key;
        this.executor = new SerialExecutor(leader, key);
        this.chosenRow = new ChosenRow(leader, key);
    }

    // ---------------------------------------------------------------- turns

    /** Does this when its turn has come; the key's next turn begins when the future completes. */
    <T> Future<T> enqueue(Supplier<Future<T>> task) {
        return executor.submit(task);
    }

    /** Begins what waits, if the leader lets it. */
    void startWaitingTasks() {
        executor.start();
    }

    /** Something is being done with it, which may write. */
    boolean hasTasks() {
        return !executor.isIdle();
    }

    boolean isIdle() {
        return !hasTasks() && waiting.isEmpty() && pendingReads == 0;
    }

    // ---------------------------------------------------------------- operations

    void submit(Caller caller) {
        if (caller.isRead()) {
            read(caller, leader.confirmLeadership());
        } else {
            addToNextBatch(caller);
        }
    }

    /** A read rests on a confirmation asked for after it came. What it reads may be learned meanwhile. */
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

    Future<Void> expire() {
        return enqueue(this::runBatch);
    }

    private Future<Void> runBatch() {
        batchQueued = false;
        return ensureKnown()
                .compose(known -> watermark())
                .compose(this::applyBatch)
                .onFailure(cause -> leader.resign("a fold failed: " + cause.getMessage()));
    }

    private Future<Void> applyBatch(PurgeWatermark watermark) {
        inFlight = leader.intake()
                .rejectOverdue(waiting.take(leader.settings().limits().recentIds()));
        if (!waiting.isEmpty()) {
            queueBatch();
        }
        WriteBatch batch = leader.intake().newBatch(chosenRow.step(), chosenRow.state(watermark));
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
        return propose(batch.toRow(leader.intake()::isAnswered), "fold").map(chosen -> {
            inFlight.forEach(caller ->
                    leader.intake().respond(caller, caller.isRead() ? chosenRow.readOutcome() : caller.outcome()));
            inFlight = List.of();
            return null;
        });
    }

    /** Only a rejection is answered at once. A decline depends on the batch, which may never be chosen (F5). */
    private void respondIfRejected(Caller caller) {
        if (caller.outcome() instanceof Rejected refused) {
            leader.intake().respond(caller, refused);
        }
    }

    private void answerWhenConfirmed(Caller caller) {
        if (caller.isRead()) {
            read(caller, caller.confirmation());
            return;
        }
        leader.confirmLeadership()
                .onSuccess(yes -> leader.intake().respond(caller, caller.outcome()))
                .onFailure(no -> leader.intake().respond(caller, Rejected.notLeader(leader.leaderHint())));
    }

    // ---------------------------------------------------------------- knowing

    /** In turn: makes the key known. */
    Future<Void> ensureKnown() {
        return chosenRow.isKnown() ? Future.succeededFuture() : new KeyLearner(leader, key).learn(this);
    }

    /** In turn: sends a new row until a quorum has it; then it is known. */
    Future<Void> propose(Row next, String reason) {
        return new AcceptRound(leader, this, next).start(reason);
    }

    // ---------------------------------------------------------------- holding, repairing

    /** In turn: sees to it that the own acceptor holds exactly what is known. */
    Future<Void> ensureStoredLocally() {
        return ensureKnown()
                .compose(known ->
                        chosenRow.isStoredLocally() ? Future.succeededFuture() : new Settling(leader, this).settle());
    }

    /** In turn: answers an orphan, a row of a lower ballot above what is known, so that it can never be chosen. */
    Future<Void> overwriteOrphan(Row orphan) {
        // Never adopt the orphan: clients may already have read the chosen row (F16).
        if (chosenRow.row().isPresent()) {
            return propose(chosenRow.row().get().withBallot(leader.proposer().ballot()), "restamp over an orphan");
        }
        return leader.watermark().compose(watermark -> {
            Stamp first = new Stamp(leader.proposer().ballot(), 1);
            return propose(
                    new Row(first, chosenRow.state(watermark).withWrittenAt(leader.wallClockMillis())),
                    "tombstone over an orphan");
        });
    }

    /** In turn: the key's floor, if the key is absent; a leader knows the floor before it touches an absent key. */
    private Future<PurgeWatermark> watermark() {
        return chosenRow.row().isPresent() || key.equals(PurgeWatermark.KEY)
                ? Future.succeededFuture(PurgeWatermark.NONE)
                : leader.watermark();
    }

    Bytes key() {
        return key;
    }

    ChosenRow chosenRow() {
        return chosenRow;
    }

    /** The leadership is over: what was begun is unknown, what was not goes to the leader hinted at. */
    void end(int leaderHint) {
        ended = true;
        executor.end();
        inFlight.forEach(caller -> leader.intake()
                .respond(caller, caller.isRead() ? Rejected.notLeader(leaderHint) : new OperationOutcome.Unknown()));
        waiting.takeAll().forEach(caller -> leader.intake().respond(caller, Rejected.notLeader(leaderHint)));
    }

    /** Operations that came for one key and have not begun. Of the many keys in memory hardly any has one at a time. */
    static final class Backlog {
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

        /** Takes out the first, no more than so many writes among them. */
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
