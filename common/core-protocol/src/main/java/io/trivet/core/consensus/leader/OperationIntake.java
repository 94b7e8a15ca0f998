package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RecentOperations;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Admits operations to a leader and sends their responses. It rejects operations that are overdue or exceed the
 * leader's limits, and tracks which operations the gateways have answered.
 */
final class OperationIntake {
    private static final int MAX_GATEWAYS = 1_000;

    private final Leader leader;
    private final List<Caller> beforeElection = new ArrayList<>();
    private final Map<Integer, OperationId> answeredBelow = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Integer, OperationId> eldest) {
            return size() > MAX_GATEWAYS;
        }
    };

    private int pendingCount;

    OperationIntake(Leader leader) {
        this.leader = leader;
    }

    Future<OperationResponse> submit(OperationRequest request) {
        Promise<OperationResponse> promise = Promise.promise();
        Caller caller = new Caller(request, promise);
        pendingCount++;
        leader.lane().countOperation();
        if (leader.hasEnded()) {
            respond(caller, Rejected.because(Reason.NOT_LEADER));
        } else if (isOverloadedFor(request.operation())) {
            respond(caller, Rejected.because(Reason.OVERLOADED));
        } else if (leader.isLeading()) {
            dispatch(caller);
        } else {
            beforeElection.add(caller);
        }
        return promise.future();
    }

    /** Blocked operations must not shut out the steps that would unblock them. */
    private boolean isOverloadedFor(Operation operation) {
        int limit = leader.settings().limits().pendingOperations();
        return IntentApplier.endsIntent(operation)
                ? pendingCount > 2 * limit
                : pendingCount > limit || leader.cache().hasNoRoomFor(operation.key());
    }

    /** Dispatches the operations that arrived during the election. */
    void open() {
        List<Caller> callers = List.copyOf(beforeElection);
        beforeElection.clear();
        callers.forEach(this::dispatch);
    }

    private void dispatch(Caller caller) {
        // An earlier caller can end the leadership at once, if the leader's own replica refuses its ballot.
        if (leader.hasEnded()) {
            respond(caller, Rejected.notLeader(leader.leaderHint()));
            return;
        }
        if (!checkDeadline(caller)) {
            return;
        }
        Operation operation = caller.request().operation();
        // Keep the latest value instead of the highest. A gateway's ids can decrease if its clock is set back.
        answeredBelow.put(operation.gateway(), operation.answeredBelow());
        leader.cache().get(operation.key()).submit(caller);
    }

    /** Rejects the caller and returns false if its deadline has passed. */
    boolean checkDeadline(Caller caller) {
        boolean late = caller.isOverdue(leader.nowMillis());
        if (late) {
            respond(caller, Rejected.because(Reason.DEADLINE_EXCEEDED));
        }
        return !late;
    }

    void respond(Caller caller, OperationOutcome outcome) {
        respond(caller, outcome, 0);
    }

    /** The time of the key's newest id keeps the gateway from creating ids that are too old for this key (R10). */
    void respond(Caller caller, OperationOutcome outcome, long newestIdMillis) {
        if (caller.complete(outcome, newestIdMillis)) {
            pendingCount--;
        }
    }

    WriteBatchApplier newBatch(long stepBefore, KeyState state, long fencingFloor) {
        return new WriteBatchApplier(
                leader.settings(), leader.wallClockMillis(), leader.ballot(), stepBefore, state, fencingFloor);
    }

    /** Whether the gateway has finished this operation. A full row drops such operations first. */
    boolean isAnswered(RecentOperations.Entry recorded) {
        OperationId below = answeredBelow.get(recorded.gateway());
        return below != null && below.isAbove(recorded.id());
    }

    void end(int leaderHint) {
        beforeElection.forEach(caller -> respond(caller, Rejected.notLeader(leaderHint)));
        beforeElection.clear();
    }

    /** An operation that waits for its response. */
    static final class Caller {
        private static final Future<Void> NOT_REQUESTED = Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);

        private final OperationRequest request;
        private final Promise<OperationResponse> promise;
        private Future<Void> confirmation = NOT_REQUESTED;
        private OperationOutcome pendingOutcome = Rejected.because(Reason.NOT_LEADER);

        Caller(OperationRequest request, Promise<OperationResponse> promise) {
            this.request = request;
            this.promise = promise;
        }

        OperationRequest request() {
            return request;
        }

        Operation operation() {
            return request.operation();
        }

        boolean isRead() {
            return request.operation().isRead();
        }

        boolean isOverdue(long nowMillis) {
            return nowMillis > request.deadlineMillis();
        }

        Caller withConfirmation(Future<Void> requested) {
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

        /** Returns false if the caller already has a response. */
        boolean complete(OperationOutcome outcome, long newestIdMillis) {
            return promise.tryComplete(new OperationResponse(limitToRequest(outcome), newestIdMillis));
        }

        private OperationOutcome limitToRequest(OperationOutcome outcome) {
            if (outcome instanceof OperationOutcome.Found found
                    && found.row().isPresent()
                    && request.operation().action() instanceof Operation.Action.Get get) {
                if (found.row().get().isTombstone() && !get.evenIfDeleted()) {
                    return new OperationOutcome.Found(Optional.empty());
                }
                KeyState state = found.row().get().state();
                int size = state.content().length() + state.clock().shared().length();
                return get.accepts(size) ? outcome : new OperationOutcome.TooLarge(size);
            }
            return outcome;
        }
    }
}
