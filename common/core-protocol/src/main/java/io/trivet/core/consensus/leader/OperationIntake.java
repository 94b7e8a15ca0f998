package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.apply.IntentApplier;
import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.key.FinishedOperations;
import io.trivet.core.consensus.key.PendingOperation;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Operation;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes operations to their keys once the leader is elected. It rejects those that are overdue or exceed a limit. */
final class OperationIntake {
    private final Leadership leadership;
    private final KeyCache cache;
    private final FinishedOperations finished;
    private final List<PendingOperation> beforeElection = new ArrayList<>();
    private final Limit unanswered;
    private final Runnable onAnswered;

    OperationIntake(Leadership leadership, LimitRegistry limits, KeyCache cache, FinishedOperations finished) {
        this.leadership = leadership;
        this.cache = cache;
        this.finished = finished;
        this.unanswered = limits.open(
                LimitName.LEADER_OPERATIONS, leadership.settings().limits().pendingOperations());
        this.onAnswered = () -> unanswered.release(1);
    }

    Future<OperationResponse> submit(OperationRequest request) {
        Optional<Rejected> rejection = leadership.hasEnded()
                ? Optional.of(Rejected.because(Reason.NOT_LEADER))
                : findRefusal(request.operation()).map(Rejected::overloaded);
        if (rejection.isPresent()) {
            return Future.succeededFuture(new OperationResponse(rejection.get(), 0));
        }
        Promise<OperationResponse> promise = Promise.promise();
        PendingOperation pending = new PendingOperation(request, promise, onAnswered);
        unanswered.add(1);
        if (leadership.isLeading()) {
            dispatch(pending);
        } else {
            beforeElection.add(pending);
        }
        return promise.future();
    }

    /** Blocked operations must not shut out the steps that would unblock them. */
    private Optional<LimitName> findRefusal(Operation operation) {
        boolean unblocks = IntentApplier.endsIntent(operation);
        if (unanswered.used() >= (unblocks ? 2 : 1) * unanswered.max()) {
            return Optional.of(unanswered.refuse());
        }
        return unblocks ? Optional.empty() : cache.makeRoomFor(operation.key());
    }

    /** Dispatches the operations that arrived during the election. */
    void open() {
        List<PendingOperation> operations = List.copyOf(beforeElection);
        beforeElection.clear();
        operations.forEach(this::dispatch);
    }

    private void dispatch(PendingOperation pending) {
        // An earlier operation can end the leadership at once, if the leader's own replica refuses its ballot.
        if (leadership.hasEnded()) {
            pending.respond(Rejected.notLeader(leadership.leaderHint()));
            return;
        }
        if (!pending.checkDeadline(leadership.nowMillis())) {
            return;
        }
        finished.learnFrom(pending.operation());
        cache.get(pending.operation().key()).submit(pending);
    }

    void end() {
        beforeElection.forEach(pending -> pending.respond(Rejected.notLeader(leadership.leaderHint())));
        beforeElection.clear();
    }
}
