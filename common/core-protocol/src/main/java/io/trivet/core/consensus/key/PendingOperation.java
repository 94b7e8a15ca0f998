package io.trivet.core.consensus.key;

import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.StoredHistory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;

/** An operation that waits for its response. */
public final class PendingOperation {
    private static final Future<Void> NOT_REQUESTED = Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);

    private final OperationRequest request;
    private final Promise<OperationResponse> promise;
    private final Runnable onAnswered;
    private Future<Void> confirmation = NOT_REQUESTED;
    private OperationOutcome pendingOutcome = Rejected.because(Reason.NOT_LEADER);

    // Both are null until they are set, because an Optional would allocate for each operation.
    private ChosenRow chosenRow;
    private RowStamp outdatedStamp;

    public PendingOperation(OperationRequest request, Promise<OperationResponse> promise, Runnable onAnswered) {
        this.request = request;
        this.promise = promise;
        this.onAnswered = onAnswered;
    }

    OperationRequest request() {
        return request;
    }

    public Operation operation() {
        return request.operation();
    }

    boolean isRead() {
        return request.operation().isRead();
    }

    /** Rejects the operation and returns false if its deadline has passed. */
    public boolean checkDeadline(long nowMillis) {
        boolean late = nowMillis > request.deadlineMillis();
        if (late) {
            respond(Rejected.because(Reason.DEADLINE_EXCEEDED));
        }
        return !late;
    }

    PendingOperation withConfirmation(Future<Void> requested) {
        confirmation = requested;
        return this;
    }

    /** Returns the confirmation that was requested after this read arrived. */
    Future<Void> confirmation() {
        return confirmation;
    }

    /** Keeps the outcome until the batch is chosen or the leadership is confirmed. */
    void setOutcome(OperationOutcome outcome) {
        pendingOutcome = outcome;
    }

    OperationOutcome outcome() {
        return pendingOutcome;
    }

    void answerFrom(ChosenRow row) {
        chosenRow = row;
    }

    /** The outcome depends on a change that the chosen row does not have yet. */
    void requireNextRow() {
        outdatedStamp = chosenRow.stamp();
    }

    /** Only the first response counts. */
    public void respond(OperationOutcome outcome) {
        respond(outcome, 0);
    }

    /** The key's newest id keeps the gateway from creating ids that are too old for it (rule reject-future-ids). */
    void respond(OperationOutcome outcome, long newestIdMillis) {
        if (!promise.future().isComplete() && !restsOnChosenRow(outcome)) {
            chosenRow.onViolation("was about to answer from a row that is not chosen");
            respond(isRead() ? Rejected.because(Reason.NOT_LEADER) : new OperationOutcome.Unknown());
        } else if (promise.tryComplete(new OperationResponse(limitToRequest(outcome), newestIdMillis))) {
            onAnswered.run();
        }
    }

    /** A self-check that every answer passes, whichever code has produced it. */
    boolean restsOnChosenRow(OperationOutcome outcome) {
        if (outcome instanceof Rejected || outcome instanceof OperationOutcome.Unknown) {
            return true;
        }
        if (outcome instanceof OperationOutcome.Found found && found.row().isPresent()) {
            return found.row().get().stamp().equals(chosenRow.stamp());
        }
        return chosenRow.isKnown() && !chosenRow.stamp().equals(outdatedStamp);
    }

    private OperationOutcome limitToRequest(OperationOutcome outcome) {
        if (outcome instanceof OperationOutcome.Found found
                && found.row().isPresent()
                && request.operation().action() instanceof Operation.Action.Get get) {
            KeyState state = found.row().get().state();
            if (!state.history().isEmpty() && !get.withHistory()) {
                return limitToRequest(
                        OperationOutcome.Found.of(found.row().get().stamp(), state.withHistory(StoredHistory.NONE)));
            } else if (!state.isPresent() && !get.evenIfDeleted() && !get.withHistory()) {
                return new OperationOutcome.Found(Optional.empty());
            }
            int size = state.content().length() + state.clock().shared().length();
            return get.accepts(size) ? outcome : new OperationOutcome.TooLarge(size);
        }
        return outcome;
    }
}
