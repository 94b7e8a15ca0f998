package io.trivet.client.impl;

import io.trivet.client.Lease;
import io.trivet.client.LockRequest;
import io.trivet.client.NotDoneException;
import io.trivet.client.OutcomeUnknownException;
import io.trivet.client.TrivetException;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * One request for a lock, from its first attempt until its keys are gone. It runs one attempt at a time on the client's
 * event loop. docs/internals/locks.md explains the algorithm.
 */
final class LockAcquisition implements LockRequest {
    static final String TIMEOUT = "lock-timeout";

    private static final System.Logger LOG = System.getLogger(LockAcquisition.class.getName());
    /** The result waits this long for the waiter key's deletion. Otherwise the caller's next request might find it. */
    private static final long LEAVE_MILLIS = 200;

    private final CallDispatcher dispatcher;
    private final LockSpec spec;
    private final WaiterQueue queue;
    private final LockPermits permits;
    private final RemovalWatch watch;
    private final Promise<Lease> result = Promise.promise();
    private final Future<Lease> callersResult;
    private final Promise<Void> ended = Promise.promise();
    private final long deadline;
    private long timer = -1;
    private boolean queueing;
    private boolean attempting;
    private boolean woken;
    private boolean finished;
    private int failures;
    private Throwable lastFailure;
    private KeyLease lease;

    LockAcquisition(LockManager locks, LockSpec spec, long waitMillis) {
        this.dispatcher = locks.dispatcher();
        this.spec = spec;
        LockStore store = new LockStore(dispatcher);
        queue = new WaiterQueue(store, spec, place -> {
            locks.addLocalWaiter(place);
            place.removed().onComplete(removed -> wake());
        });
        permits = new LockPermits(store, spec);
        watch = new RemovalWatch(locks, this::wake, this::onFailure);
        callersResult = dispatcher.forCaller(result.future());
        deadline = ResponseTimes.now() + waitMillis;
    }

    /** The first attempt gets at least the client's timeout, so that even a request that does not wait can succeed. */
    void start() {
        wake();
        // Set after the first call has started, so that the more exact failure of that call comes first.
        if (!finished && timer < 0) {
            long limit = Math.max(deadline, dispatcher.deadline(null)) - ResponseTimes.now();
            timer = dispatcher.context().setTimer(Math.max(1, limit), fired -> abort(tooSlow()));
        }
    }

    private Problem tooSlow() {
        return Problem.local(
                "unavailable",
                "'" + spec.name() + "' was not acquired, because the cluster did not answer in time. Try again.");
    }

    /** Starts an attempt now, or after the one in progress. */
    private void wake() {
        woken = true;
        if (finished || attempting) {
            return;
        }
        woken = false;
        attempting = true;
        (queueing ? attemptFromQueue() : queue.isEmpty().compose(empty -> empty ? take() : Future.succeededFuture()))
                .onComplete(outcome -> dispatcher.context().emit(now -> onAttempted(outcome)));
    }

    /** Like every attempt, returns the prefix of the keys that block this request. */
    private Future<String> attemptFromQueue() {
        return queue.predecessor()
                .compose(ahead -> ahead.map(Future::succeededFuture).orElseGet(this::take));
    }

    private Future<String> take() {
        return finished
                ? Future.succeededFuture()
                : permits.tryTake().map(taken -> {
                    lease = taken.orElse(null);
                    return spec.holderPrefix();
                });
    }

    private void onAttempted(AsyncResult<String> blocker) {
        attempting = false;
        if (finished) {
            removeKeys();
        } else if (lease != null) {
            grant();
        } else if (blocker.failed()) {
            onFailure(blocker.cause());
        } else {
            lastFailure = null;
            keepWaiting(blocker.result());
        }
    }

    private void keepWaiting(String blocker) {
        boolean atOnce = !queueing || woken;
        // A pause that ended during the next attempt would start yet another attempt at once.
        wakeAfter(atOnce ? WaiterQueue.REFRESH_MILLIS : queue.pauseMillis());
        if (atOnce) {
            queueing = true;
            wake();
        } else if (!finished) {
            watch.follow(blocker);
        }
    }

    private void onFailure(Throwable cause) {
        lastFailure = cause;
        if (!LockStore.isTemporary(cause)) {
            giveUp();
            return;
        }
        wakeAfter(ResponseTimes.backoffMillis(++failures));
        if (!finished && failures == 1) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Waiting for ''{0}'' continues after a failure: {1}",
                    spec.name(),
                    cause.getMessage());
        }
    }

    /** Also enforces the deadline, even during an attempt. */
    private void wakeAfter(long millis) {
        dispatcher.context().cancelTimer(timer);
        long left = deadline - ResponseTimes.now();
        if (left <= 0) {
            giveUp();
        } else if (!finished) {
            timer = dispatcher.context().setTimer(Math.max(1, Math.min(millis, left)), fired -> {
                wakeAfter(WaiterQueue.REFRESH_MILLIS);
                wake();
            });
        }
    }

    private void grant() {
        finish();
        Future<Void> left = queue.leave();
        Future.join(left, lease.removed()).<Void>mapEmpty().onComplete(ended);
        afterBriefWait(left, () -> result.tryComplete(lease));
    }

    private void giveUp() {
        if (finished) {
            return;
        }
        Throwable failure = describeFailure();
        stop();
        afterBriefWait(ended.future(), () -> result.tryFail(failure));
    }

    /** Even after a write with an unknown outcome, the caller certainly has no lease. */
    private Throwable describeFailure() {
        String start = "'" + spec.name() + "' was not acquired";
        if (lastFailure instanceof TrivetException cause) {
            String detail = cause instanceof OutcomeUnknownException
                    ? "The cluster did not confirm a write, which may block others for one lease. Try again."
                    : cause.getMessage();
            return new NotDoneException(cause.type(), start + ". " + detail, cause.problem()).initCause(cause);
        }
        return lastFailure != null
                ? lastFailure
                : new NotDoneException(TIMEOUT, start + " in time, because others hold it or wait for it.");
    }

    private void afterBriefWait(Future<Void> cleanup, Runnable then) {
        long limit = dispatcher.context().setTimer(LEAVE_MILLIS, fired -> then.run());
        cleanup.onComplete(done -> {
            dispatcher.context().cancelTimer(limit);
            then.run();
        });
    }

    private void finish() {
        finished = true;
        dispatcher.context().cancelTimer(timer);
        watch.close();
    }

    /** An attempt in progress may still create a key, so the keys are then removed after that attempt. */
    private void stop() {
        if (!finished) {
            finish();
            if (!attempting) {
                removeKeys();
            }
        } else if (lease != null) {
            lease.end();
        }
    }

    private void removeKeys() {
        Future.join(queue.leave(), lease == null ? Future.succeededFuture() : lease.end())
                .<Void>mapEmpty()
                .onComplete(ended);
    }

    /** Ends the request for a reason that the holder did not choose. */
    void abort(Problem reason) {
        result.tryFail(reason.toNotDone());
        if (lease != null) {
            lease.lose(reason.detail());
        }
        stop();
    }

    /** Fails a request that has not started. Any thread may call this method. */
    void refuse(Problem reason) {
        result.fail(reason.toNotDone());
        ended.complete();
    }

    /** Completes when the request has no keys any more, or has failed to delete them. */
    Future<Void> ended() {
        return ended.future();
    }

    @Override
    public Future<Lease> lease() {
        return callersResult;
    }

    @Override
    public Future<Void> cancel() {
        if (!ended.future().isComplete()) {
            dispatcher.context().runOnContext(now -> {
                stop();
                result.tryFail(
                        new NotDoneException("cancelled", "The request for '" + spec.name() + "' was cancelled."));
            });
        }
        return dispatcher.forCaller(ended.future());
    }
}
