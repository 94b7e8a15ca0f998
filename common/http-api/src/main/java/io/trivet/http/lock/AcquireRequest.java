package io.trivet.http.lock;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Operation.Action.Acquire;
import io.trivet.core.data.Precondition;
import io.trivet.core.lock.LockChange;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestAudit;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.KeyValueService.WriteOptions;
import io.trivet.http.service.WriteReceipt;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * One request for a lock. It asks the key's leader at its start, whenever {@link LockWaiters} calls it, and at the end
 * of its wait. So a lease starts just before the response, and only while its client is connected.
 */
final class AcquireRequest {
    /** A refusal after a call means that this node's clock or its view of the lock is off. */
    private static final long PAUSE_AFTER_REFUSAL_MILLIS = 100;

    private final KeyValueService service;
    private final Scheduler scheduler;
    private final LockWaiters waiters;
    private final ApiRequest request;
    private final Bytes key;
    private final Acquire action;
    private final long startedAt;
    private final Promise<WriteReceipt> result = Promise.promise();
    private long askedAt;
    private int answers;
    private boolean asking;
    private boolean pausing;
    private boolean disconnected;

    AcquireRequest(KeyValueService service, Scheduler scheduler, LockWaiters waiters, ApiRequest request) {
        this.service = service;
        this.scheduler = scheduler;
        this.waiters = waiters;
        this.request = request;
        this.key = LockParameters.key(request);
        this.action = LockParameters.acquire(request);
        this.startedAt = scheduler.nowMillis();
    }

    Future<WriteReceipt> start() {
        ask();
        Scheduler.Cancellable end = scheduler.schedule(Math.max(1, action.waitMillis()), this::ask);
        request.disconnected().ifPresent(gone -> gone.onComplete(closed -> onDisconnected()));
        return result.future().andThen(done -> {
            end.cancel();
            waiters.remove(this);
        });
    }

    /** Does nothing while the leader has not answered the last question. */
    void ask() {
        if (!asking && !result.future().isComplete()) {
            asking = true;
            askedAt = scheduler.nowMillis();
            Future<Void> allowed = answers == 0 ? Future.succeededFuture() : caller().requireStillAllowed();
            Precondition condition = answers == 0 ? Precondition.NONE : LockChange.ONLY_KNOWN_LEASE;
            allowed.compose(still -> submit(action.withWait(millisLeft()), condition, request.audit()))
                    .onComplete(this::onAnswer);
        }
    }

    private void onAnswer(AsyncResult<WriteReceipt> answer) {
        asking = false;
        answers++;
        long fencingNumber = answer.succeeded() ? answer.result().reply().fencingNumber() : 0;
        if (disconnected) {
            abandon(fencingNumber);
        } else if (answer.failed()) {
            fail(answer.cause());
        } else if (fencingNumber > 0) {
            result.complete(answer.result());
        } else if (millisLeft() == 0) {
            ask();
        } else if (answers == 1) {
            caller().turn().leave();
            waiters.add(this);
        } else {
            pausing = true;
            scheduler.schedule(PAUSE_AFTER_REFUSAL_MILLIS, () -> {
                pausing = false;
                waiters.onChange(key);
            });
        }
    }

    private void onDisconnected() {
        disconnected = true;
        if (!asking && !result.future().isComplete()) {
            abandon(0);
        }
    }

    /** If this write fails, the waiter misses its turn, or the lease expires. */
    private void abandon(long fencingNumber) {
        // The request ends first, so that the change of the lock cannot make it ask again.
        result.fail(new ProblemException(ProblemType.LOCK_TIMEOUT, "The client has disconnected."));
        submit(new Action.Abandon(leaseId(), fencingNumber), Precondition.NONE, Optional.empty());
    }

    /** The waiter keeps its place, because its client may ask another node. */
    void fail(Throwable cause) {
        if (!asking) {
            result.tryFail(cause instanceof ProblemException problem ? withAdvice(problem) : cause);
        }
    }

    private ProblemException withAdvice(ProblemException problem) {
        String retry = " Retry with the header 'Idempotency-Key: " + leaseId() + "' to keep your place.";
        ProblemException advised = switch (problem.type()) {
            case OUTCOME_UNKNOWN ->
                new ProblemException(
                        problem.type(),
                        "The request was not confirmed, so it may hold the lock for one lease." + retry);
            case UNAVAILABLE ->
                new ProblemException(
                        problem.type(),
                        "The lock was not acquired, because this node is not ready or cannot reach the lock's replicas."
                                + retry);
            case PRECONDITION_FAILED ->
                new ProblemException(
                        ProblemType.LOCK_TIMEOUT,
                        "The lock was not acquired, because this lease was released or has lost its place in the queue."
                                + " To wait again, send a new request.");
            default -> problem;
        };
        return problem.type().status() < 409
                ? problem
                : advised.withField(LockParameters.LEASE_ID, leaseId().toString());
    }

    private Future<WriteReceipt> submit(Action step, Precondition condition, Optional<RequestAudit> audit) {
        long timeoutMillis = service.timeoutMillis(answers == 0 ? request : request.afterQueue(0));
        WriteOptions options = new WriteOptions(caller(), audit, condition, timeoutMillis, Optional.empty());
        return Future.succeededFuture().compose(now -> service.write(key, step, options));
    }

    private int millisLeft() {
        return (int) Math.max(0, startedAt + action.waitMillis() - scheduler.nowMillis());
    }

    /**
     * Returns a check that this request is idle, and has been so since now. Otherwise a read may be outdated for it.
     */
    BooleanSupplier staysIdle() {
        int answersNow = answers;
        return () -> !asking && !pausing && answers == answersNow;
    }

    /** The lease has started at least this long after the request's arrival. */
    long waitedMillis() {
        return askedAt - startedAt;
    }

    UUID leaseId() {
        return action.leaseId();
    }

    Bytes key() {
        return key;
    }

    Caller caller() {
        return request.caller();
    }
}
