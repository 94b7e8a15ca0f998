package io.trivet.core.routing;

import io.trivet.core.Scheduler.Cancellable;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.OperationId;
import io.trivet.core.routing.OperationResult.NotApplied;
import io.trivet.core.routing.OperationResult.Reason;
import io.trivet.core.routing.OperationResult.Unknown;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;

/**
 * One operation from its submission to its end. At any time it waits for one next step: an answer to its latest send
 * (or that send's time to run out), the end of a pause, or a newer map.
 *
 * <ol>
 *   <li>Send it to the leader as last known.
 *   <li>Turned away: go where the answer points to, at once a few times, then after a pause.
 *   <li>No answer in time: ask the next voter to take over. Earlier sends may still be answered, and count.
 *   <li>An answer that {@link IdempotencyTracker} lets pass, or the deadline, ends it.
 * </ol>
 */
final class OperationDriver {
    /** A large value gets one more attempt time for so many bytes. Sending it again too early doubles the load. */
    private static final int BYTES_PER_ATTEMPT_TIMEOUT = 128 << 10;

    private static final long MAX_TRANSFER_MILLIS = 2_500;

    private final Shared shared;
    private final ClientOperation operation;
    private final IdempotencyTracker tracker;
    private final Backoff backoff;
    private final long deadline;
    private final Promise<OperationResult> promise = Promise.promise();
    private Optional<IdempotencyTracker.Attempt> awaited = Optional.empty();
    private Reason reasonAtDeadline = Reason.DEADLINE;
    private Cancellable nextStep = () -> {};
    private Cancellable deadlineTimer = () -> {};

    OperationDriver(Shared shared, ClientOperation operation, OperationId id) {
        this.shared = shared;
        this.operation = operation;
        this.tracker = new IdempotencyTracker(shared, operation, id);
        this.backoff = new Backoff(shared.settings.pauses(), shared.random);
        this.deadline = shared.scheduler.nowMillis() + operation.timeoutOr(shared.settings.defaultTimeoutMillis());
    }

    Future<OperationResult> start() {
        deadlineTimer = shared.scheduler.schedule(deadline - shared.scheduler.nowMillis(), this::giveUp);
        sendToLeader();
        return promise.future();
    }

    private void sendToLeader() {
        if (shared.maps.newest().isEmpty()) {
            whenMapIsNewer(0, this::sendToLeader);
        } else {
            send(shared.router.toLeader(partition()));
        }
    }

    private void send(LeaderRouter.Route route) {
        if (shared.scheduler.nowMillis() >= deadline) {
            giveUp();
            return;
        }
        if (!tracker.maySendAgain()) {
            if (!tracker.mayTakeNewId()) {
                if (!tracker.awaitsResponses()) {
                    giveUp(Reason.ID_TOO_OLD);
                }
                return; // What is under way may still be answered, until the deadline.
            }
            tracker.takeNewId(OperationId.NONE);
        }
        IdempotencyTracker.Attempt attempt = tracker.startAttempt(route, shared.router.leader(partition()));
        long transferMillis = Math.min(
                MAX_TRANSFER_MILLIS,
                shared.attemptTimeout.millis(false) * operation.action().largeBytes() / BYTES_PER_ATTEMPT_TIMEOUT);
        schedule(shared.attemptTimeout.millis(route.failover()) + transferMillis, () -> onTimeout(attempt));
        awaited = Optional.of(attempt);
        shared.workers
                .send(route.worker(), tracker.request(attempt, partition(), deadline))
                .onComplete(response -> onCompletion(attempt, response));
    }

    private void onTimeout(IdempotencyTracker.Attempt attempt) {
        shared.recordLatency(attempt);
        shared.workers.onTimeout(attempt.worker());
        shared.suspects.onTimeout(attempt.worker());
        backoff.reset();
        reasonAtDeadline = Reason.DEADLINE;
        int leader = shared.router.leader(partition());
        if (leader != attempt.assumedLeader() && leader != attempt.worker()) {
            sendToLeader();
        } else {
            sendToNextVoter(attempt);
        }
    }

    private void sendToNextVoter(IdempotencyTracker.Attempt attempt) {
        send(shared.router.toVoterAfter(partition(), attempt.worker()));
    }

    private void onCompletion(IdempotencyTracker.Attempt attempt, AsyncResult<OperationResponse> response) {
        if (response.succeeded()) {
            shared.onResponse(attempt, response.result());
        }
        if (isFinished()) {
            return;
        }
        if (response.succeeded()) {
            onOutcome(attempt, response.result().outcome());
        } else {
            onFailure(attempt, response.cause());
        }
    }

    private void onFailure(IdempotencyTracker.Attempt attempt, Throwable cause) {
        // After any other failure, the attempt may have arrived.
        if (cause instanceof WorkerClient.NeverSentException) {
            tracker.discard(attempt);
        } else {
            attempt.finish();
        }
        if (isAwaited(attempt)
                && cause instanceof WorkerClient.NeverSentException neverSent
                && neverSent.isQueueFull()) {
            // It answers, and has much to do: to have another take over from it would make it more.
            reasonAtDeadline = Reason.OVERLOADED;
            schedule(backoff.nextPauseMillis(), this::sendToLeader);
        } else if (isAwaited(attempt)) {
            shared.suspects.onTimeout(attempt.worker());
            schedule(backoff.nextRetryDelayMillis(), () -> sendToNextVoter(attempt));
        }
    }

    private void onOutcome(IdempotencyTracker.Attempt attempt, OperationOutcome outcome) {
        if (outcome instanceof Rejected cause) {
            tracker.discard(attempt);
            if (isAwaited(attempt)) {
                onRejected(attempt, cause);
            }
            return;
        }
        if (isAwaited(attempt)) {
            shared.router.onServed(partition(), attempt.worker());
        }
        if (outcome instanceof OperationOutcome.Found found) {
            finish(new OperationResult.Found(tracker.id(), attempt.worker(), found.row()));
        } else if (outcome instanceof OperationOutcome.TooLarge large) {
            finish(new OperationResult.TooLarge(tracker.id(), large.size()));
        } else if (outcome instanceof OperationOutcome.Done done && tracker.mayReturn(attempt, done.reply())) {
            finish(new OperationResult.Done(tracker.id(), attempt.worker(), done.reply()));
        } else {
            onInconclusive(attempt);
        }
    }

    /** Its step may still be chosen, or its decline has to wait for that of a marked send. */
    private void onInconclusive(IdempotencyTracker.Attempt attempt) {
        attempt.finish();
        if (isAwaited(attempt)) {
            schedule(backoff.nextRetryDelayMillis(), this::sendToLeader);
        }
    }

    private void onRejected(IdempotencyTracker.Attempt attempt, Rejected cause) {
        reasonAtDeadline = cause.reason() == OperationOutcome.Reason.OVERLOADED ? Reason.OVERLOADED : Reason.DEADLINE;
        switch (cause.reason()) {
            case NOT_LEADER ->
                onNotLeader(attempt, cause.leaderHint() == attempt.worker() ? Rejected.NO_HINT : cause.leaderHint());
            case STALE_MAP -> onStaleMap(attempt);
            case OVERLOADED, DEADLINE_EXCEEDED -> schedule(backoff.nextPauseMillis(), this::sendToLeader);
            case ID_TOO_OLD -> onIdTooOld(attempt, cause.newestId());
            case ID_IN_FUTURE -> giveUp(Reason.ID_FROM_THE_FUTURE);
        }
    }

    private void onNotLeader(IdempotencyTracker.Attempt attempt, int hint) {
        shared.router.onNotLeader(partition(), attempt.worker(), hint);
        if (hint != Rejected.NO_HINT && !shared.router.isReplica(partition(), hint)) {
            onStaleMap(attempt);
        } else {
            long pause = backoff.nextRetryDelayMillis();
            LeaderRouter.Route route =
                    shared.router.afterNotLeader(partition(), attempt.worker(), hint, backoff.isLooping());
            schedule(pause, () -> send(route));
        }
    }

    /** Somebody knows another map. If that cannot be had, the next voter is tried in the end. */
    private void onStaleMap(IdempotencyTracker.Attempt attempt) {
        whenMapIsNewer(attempt.mapVersion(), () -> {
            if (backoff.isLooping()) {
                sendToNextVoter(attempt);
            } else {
                sendToLeader();
            }
        });
    }

    private void whenMapIsNewer(long version, Runnable then) {
        nextStep.cancel();
        awaited = Optional.empty();
        shared.maps.awaitNewerThan(version).onComplete(seen -> {
            if (!isFinished()) {
                schedule(backoff.nextRetryDelayMillis(), then);
            }
        });
    }

    /** Its id counts as forgotten: who has it may have been applied. What else is open gets one more attempt time. */
    private void onIdTooOld(IdempotencyTracker.Attempt attempt, OperationId newest) {
        if (tracker.mayTakeNewId() || !tracker.awaitsResponses()) {
            retryWithNewId(attempt, newest);
        } else {
            schedule(shared.attemptTimeout.millis(false), () -> retryWithNewId(attempt, newest));
        }
    }

    private void retryWithNewId(IdempotencyTracker.Attempt attempt, OperationId newest) {
        if (tracker.mayTakeNewId()) {
            tracker.takeNewId(newest);
            schedule(backoff.nextRetryDelayMillis(), () -> send(new LeaderRouter.Route(attempt.worker(), false)));
        } else {
            giveUp(Reason.ID_TOO_OLD);
        }
    }

    private void giveUp() {
        giveUp(reasonAtDeadline);
    }

    private void giveUp(Reason reason) {
        finish(tracker.isOutcomeUnknown() ? new Unknown(tracker.id()) : new NotApplied(tracker.id(), reason));
    }

    private void finish(OperationResult result) {
        nextStep.cancel();
        deadlineTimer.cancel();
        tracker.close();
        promise.complete(result);
    }

    /** Replaces whatever was the next step. */
    private void schedule(long delayMillis, Runnable task) {
        nextStep.cancel();
        awaited = Optional.empty();
        if (delayMillis == 0) {
            task.run();
        } else {
            nextStep = shared.scheduler.schedule(delayMillis, task);
        }
    }

    private boolean isAwaited(IdempotencyTracker.Attempt attempt) {
        return awaited.filter(latest -> latest == attempt).isPresent();
    }

    private boolean isFinished() {
        return promise.future().isComplete();
    }

    private int partition() {
        return shared.router.partition(operation.key());
    }
}
