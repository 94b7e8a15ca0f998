package io.trivet.core.routing;

import io.trivet.core.Scheduler.Cancellable;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.OperationId;
import io.trivet.core.routing.GatewayResult.NotApplied;
import io.trivet.core.routing.GatewayResult.Reason;
import io.trivet.core.routing.GatewayResult.Unknown;
import io.trivet.core.routing.LeaderRouter.Route;
import io.trivet.core.routing.RetrySafety.Attempt;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Drives one operation until it has a result that {@link RetrySafety} allows, or until its deadline.
 *
 * <p>The first attempt goes to the last known leader. After a rejection, the driver follows the redirect or retries
 * with {@link Backoff}. After a timeout, it asks the next voter for a failover. Late responses to earlier attempts
 * still count.
 *
 * <p>The driver always waits for one next step: the latest attempt's response or timeout, the end of a pause, or a
 * newer cluster map.
 */
final class OperationDriver {
    /** A large value gets one extra attempt timeout per this many bytes. Resending it too early doubles the load. */
    private static final int BYTES_PER_ATTEMPT_TIMEOUT = 128 << 10;

    private static final long MAX_TRANSFER_MILLIS = 2_500;
    private static final int COMMITS_PER_WRITE = 3;

    private final Gateway gateway;
    private final GatewayRequest operation;
    private final RetrySafety retrySafety;
    private final Backoff backoff;
    private final long timeoutMillis;
    private final long deadline;
    private final Promise<GatewayResult> promise = Promise.promise();
    private final List<Attempt> unanswered = new ArrayList<>(1);
    /** The attempt whose response decides the next step. Empty during a pause or a map fetch. */
    private Optional<Attempt> awaited = Optional.empty();

    private Reason reasonAtDeadline = Reason.DEADLINE;
    private String refusingLimit = "";
    private Cancellable nextStep = () -> {};
    private Cancellable deadlineTimer = () -> {};

    OperationDriver(Gateway gateway, GatewayRequest operation, OperationId id) {
        this.gateway = gateway;
        this.operation = operation;
        this.retrySafety = new RetrySafety(gateway, operation, id);
        this.backoff = new Backoff(gateway.settings.pauses(), gateway.random);
        this.timeoutMillis = operation.timeoutOr(gateway.settings.defaultTimeoutMillis());
        this.deadline = gateway.scheduler.nowMillis() + timeoutMillis;
    }

    Future<GatewayResult> start() {
        deadlineTimer = gateway.scheduler.schedule(deadline - gateway.scheduler.nowMillis(), this::giveUp);
        sendToLeader();
        return promise.future();
    }

    private void sendToLeader() {
        if (gateway.maps.newest().isEmpty()) {
            whenMapIsNewer(0, this::sendToLeader);
        } else {
            send(gateway.router.toLeader(partition()));
        }
    }

    private void send(Route route) {
        if (gateway.scheduler.nowMillis() >= deadline) {
            giveUp();
            return;
        }
        if (!retrySafety.maySendAgain()) {
            if (!retrySafety.mayTakeNewId()) {
                if (!retrySafety.awaitsResponses()) {
                    giveUp(Reason.ID_TOO_OLD);
                }
                return; // Open attempts may still get a response before the deadline.
            }
            retrySafety.takeNewId(OperationId.NONE);
        }
        Attempt attempt = retrySafety.startAttempt(route, gateway.router.leader(partition()));
        long transferMillis = Math.min(
                MAX_TRANSFER_MILLIS,
                gateway.attemptTimeout.millis(false) * operation.action().largeBytes() / BYTES_PER_ATTEMPT_TIMEOUT);
        long diskMillis = operation.isRead()
                ? 0
                : COMMITS_PER_WRITE * gateway.roundTrips().commitMillis();
        long workMillis = Math.max(
                gateway.attemptTimeout.millisWithin(timeoutMillis, route.failover()),
                Math.min(diskMillis, timeoutMillis / 2));
        long distanceMillis = gateway.distanceMillis(route.worker(), route.failover());
        schedule(workMillis + transferMillis + distanceMillis, () -> onTimeout(attempt));
        awaited = Optional.of(attempt);
        attempt.timelineStartNanos = operation.timeline().nowNanos();
        unanswered.add(attempt);
        gateway.workers
                .send(route.worker(), retrySafety.request(attempt, partition(), deadline))
                .onComplete(response -> onCompletion(attempt, response));
    }

    private void onTimeout(Attempt attempt) {
        gateway.recordLatency(attempt);
        gateway.workers.onTimeout(attempt.worker());
        gateway.suspects.onTimeout(attempt.worker());
        backoff.reset();
        reasonAtDeadline = Reason.DEADLINE;
        int leader = gateway.router.leader(partition());
        if (leader != attempt.assumedLeader() && leader != attempt.worker()) {
            sendToLeader();
        } else {
            sendToNextVoter(attempt);
        }
    }

    private void sendToNextVoter(Attempt attempt) {
        send(gateway.router.toVoterAfter(partition(), attempt.worker()));
    }

    private void onCompletion(Attempt attempt, AsyncResult<OperationResponse> response) {
        if (response.succeeded()) {
            gateway.onResponse(attempt, response.result());
            gateway.idClock.observe(operation.key(), response.result().newestIdMillis());
        }
        if (isFinished()) {
            return;
        }
        unanswered.remove(attempt);
        addToTimeline(attempt, response.succeeded() ? describe(response.result().outcome()) : "no_response");
        if (response.succeeded()) {
            onOutcome(attempt, response.result().outcome());
        } else {
            onFailure(attempt, response.cause());
        }
    }

    private static String describe(OperationOutcome outcome) {
        if (outcome instanceof Rejected rejection) {
            return rejection.reason().name().toLowerCase(Locale.ROOT);
        }
        return outcome instanceof OperationOutcome.Unknown ? "unknown" : RequestTimeline.SERVED;
    }

    private void addToTimeline(Attempt attempt, String outcome) {
        String name = attempt.failover() ? "failover" : "attempt";
        operation.timeline().add(name, attempt.worker(), outcome, attempt.timelineStartNanos);
    }

    private void onFailure(Attempt attempt, Throwable cause) {
        // After any other failure, the attempt may have arrived.
        if (cause instanceof WorkerClient.NeverSentException) {
            retrySafety.discard(attempt);
        } else {
            attempt.finish();
        }
        if (isAwaited(attempt)
                && cause instanceof WorkerClient.NeverSentException neverSent
                && neverSent.limit().isPresent()) {
            // The worker is alive but busy. A failover would only add load.
            reasonAtDeadline = Reason.OVERLOADED;
            refusingLimit = neverSent.limit().get().label();
            schedule(backoff.nextPauseMillis(), this::sendToLeader);
        } else if (isAwaited(attempt)) {
            gateway.suspects.onTimeout(attempt.worker());
            schedule(backoff.nextRetryDelayMillis(), () -> sendToNextVoter(attempt));
        }
    }

    private void onOutcome(Attempt attempt, OperationOutcome outcome) {
        if (outcome instanceof Rejected rejection) {
            retrySafety.discard(attempt);
            if (isAwaited(attempt)) {
                onRejected(attempt, rejection);
            }
            return;
        }
        if (isAwaited(attempt)) {
            gateway.router.onServed(partition(), attempt.worker());
        }
        switch (outcome) {
            case OperationOutcome.Found found ->
                finish(new GatewayResult.Found(retrySafety.id(), attempt.worker(), found.row()));
            case StepReply step -> finish(new GatewayResult.Stepped(retrySafety.id(), attempt.worker(), step));
            case OperationOutcome.TooLarge large -> finish(new GatewayResult.TooLarge(retrySafety.id(), large.size()));
            case OperationOutcome.Done done
            when retrySafety.mayReturn(attempt, done.reply()) ->
                finish(new GatewayResult.Done(retrySafety.id(), attempt.worker(), done.reply()));
            default -> onInconclusive(attempt);
        }
    }

    /** Retries after an unknown outcome, or after a decline that must be held back. */
    private void onInconclusive(Attempt attempt) {
        attempt.finish();
        if (isAwaited(attempt)) {
            schedule(backoff.nextRetryDelayMillis(), this::sendToLeader);
        }
    }

    private void onRejected(Attempt attempt, Rejected rejection) {
        refusingLimit = rejection.limit();
        reasonAtDeadline = switch (rejection.reason()) {
            case OVERLOADED -> Reason.OVERLOADED;
            case DAMAGED -> Reason.DAMAGED;
            default -> Reason.DEADLINE;
        };
        switch (rejection.reason()) {
            case NOT_LEADER ->
                onNotLeader(
                        attempt,
                        rejection.leaderHint() == attempt.worker() ? Rejected.NO_HINT : rejection.leaderHint());
            case BLOCKED -> onBlocked(attempt);
            case DISK_FULL -> onDiskFull(attempt);
            case STALE_MAP -> onStaleMap(attempt);
            case OVERLOADED, DEADLINE_EXCEEDED, DAMAGED -> schedule(backoff.nextPauseMillis(), this::sendToLeader);
            case ID_TOO_OLD -> onIdTooOld(attempt, rejection.newestId());
            case ID_FROM_THE_FUTURE -> onIdFromTheFuture(attempt);
        }
    }

    /** The leader has not recorded its refusal, so an open attempt may still be applied once there is room. */
    private void onDiskFull(Attempt attempt) {
        gateway.router.onServed(partition(), attempt.worker());
        schedule(retrySafety.awaitsResponses() ? responseMillis(attempt) : 0, () -> giveUp(Reason.DISK_FULL));
    }

    private long responseMillis(Attempt attempt) {
        return gateway.attemptTimeout.millis(false) + gateway.distanceMillis(attempt.worker(), false);
    }

    private void onBlocked(Attempt attempt) {
        gateway.router.onServed(partition(), attempt.worker());
        schedule(0, this::sendToLeader);
    }

    private void onNotLeader(Attempt attempt, int hint) {
        gateway.router.onNotLeader(partition(), attempt.worker(), hint);
        if (hint != Rejected.NO_HINT && !gateway.router.isReplica(partition(), hint)) {
            onStaleMap(attempt);
        } else {
            long pause = backoff.nextRetryDelayMillis();
            Route route = gateway.router.afterNotLeader(partition(), attempt.worker(), hint, backoff.isLooping());
            schedule(pause, () -> send(route));
        }
    }

    /** Fetches a newer map. If that repeatedly does not help, tries the next voter. */
    private void onStaleMap(Attempt attempt) {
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
        gateway.maps.awaitNewerThan(version).onComplete(seen -> {
            if (!isFinished()) {
                schedule(backoff.nextRetryDelayMillis(), then);
            }
        });
    }

    /**
     * The leader can no longer tell whether this id was applied. Other open attempts get one more timeout to settle
     * that.
     */
    private void onIdTooOld(Attempt attempt, OperationId newest) {
        if (retrySafety.isProbing()) {
            onProbed(attempt, newest);
        } else if (retrySafety.mayTakeNewId() || !retrySafety.awaitsResponses()) {
            retryWithNewId(attempt, newest);
        } else {
            schedule(responseMillis(attempt), () -> retryWithNewId(attempt, newest));
        }
    }

    private void onProbed(Attempt attempt, OperationId newest) {
        long leadMillis = retrySafety.id().timeMillis() - newest.timeMillis();
        if (retrySafety.admitId(newest)) {
            send(new Route(attempt.worker(), false));
        } else if (leadMillis <= gateway.settings.ids().maxClientLeadMillis()) {
            // The id follows its key, but would push it beyond the limit. That limit moves on with the clock.
            schedule(backoff.nextPauseMillis(), this::sendToLeader);
        } else {
            giveUp(Reason.ID_FROM_THE_FUTURE);
        }
    }

    /** A key keeps the ids of its single writes and of its transactions apart, and only one kind may be ahead. */
    private void onIdFromTheFuture(Attempt attempt) {
        gateway.idClock.forget(operation.key());
        long leadMillis = retrySafety.id().timeMillis() - gateway.scheduler.wallClockMillis();
        if (retrySafety.mayTakeNewId() && leadMillis > gateway.settings.ids().maxClientLeadMillis()) {
            retryWithNewId(attempt, OperationId.NONE);
        } else {
            giveUp(Reason.ID_FROM_THE_FUTURE);
        }
    }

    private void retryWithNewId(Attempt attempt, OperationId newest) {
        if (retrySafety.mayTakeNewId()) {
            retrySafety.takeNewId(newest);
            schedule(backoff.nextRetryDelayMillis(), () -> send(new Route(attempt.worker(), false)));
        } else {
            // The id with which the client follows this answer then needs no probe.
            gateway.idClock.observe(operation.key(), newest.timeMillis());
            giveUp(Reason.ID_TOO_OLD, newest);
        }
    }

    private void giveUp() {
        giveUp(reasonAtDeadline);
    }

    private void giveUp(Reason reason) {
        giveUp(reason, OperationId.NONE);
    }

    private void giveUp(Reason reason, OperationId newestId) {
        finish(
                retrySafety.isOutcomeUnknown()
                        ? new Unknown(retrySafety.id())
                        : new NotApplied(
                                retrySafety.id(), reason, newestId, reason == Reason.OVERLOADED ? refusingLimit : ""));
    }

    private void finish(GatewayResult result) {
        nextStep.cancel();
        deadlineTimer.cancel();
        retrySafety.close();
        unanswered.forEach(attempt -> addToTimeline(attempt, "no_response"));
        promise.complete(result);
    }

    /** Replaces the pending next step. A task without delay runs immediately. */
    private void schedule(long delayMillis, Runnable task) {
        nextStep.cancel();
        awaited = Optional.empty();
        if (delayMillis == 0) {
            task.run();
        } else {
            nextStep = gateway.scheduler.schedule(delayMillis, task);
        }
    }

    private boolean isAwaited(Attempt attempt) {
        return awaited.filter(latest -> latest == attempt).isPresent();
    }

    private boolean isFinished() {
        return promise.future().isComplete();
    }

    private int partition() {
        return gateway.router.partition(operation.key());
    }
}
