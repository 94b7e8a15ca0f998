package io.trivet.client.impl.lock;

import io.trivet.client.Lease;
import io.trivet.client.LockRequest;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.CallerTrace;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.ResponseTimes;
import io.trivet.client.impl.lock.LockRequests.Grant;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.UUID;

/**
 * One request for a lock, from its first call until its lease is released. The cluster keeps the queue. This class only
 * repeats its call with the same lease id, which keeps its place. It runs on the client's event loop.
 */
final class LockAcquisition implements LockRequest {
    static final String TIMEOUT = "lock-timeout";

    private static final System.Logger LOG = System.getLogger(LockAcquisition.class.getName());

    private final CallDispatcher dispatcher;
    private final LockSpec spec;
    private final boolean forBlock;
    private final UUID leaseId = UUID.randomUUID();
    private final Promise<Lease> result = Promise.promise();
    private final Future<Lease> callersResult;
    private final Promise<Void> ended = Promise.promise();
    private final CallerTrace trace = new CallerTrace();
    private final long deadline;
    private NodeRequest<Grant> call;
    private Promise<Problem> abortCall;
    private RenewedLease lease;
    private boolean mustRelease;
    private int failures;

    LockAcquisition(CallDispatcher dispatcher, LockSpec spec, long waitMillis, boolean forBlock) {
        this.dispatcher = dispatcher;
        this.spec = spec;
        this.forBlock = forBlock;
        callersResult = dispatcher.forCaller(result.future());
        deadline = ResponseTimes.now() + waitMillis;
    }

    /** @param crowded whether waiters may have all connections, so that a free lock needs a call that does not wait */
    void start(boolean crowded) {
        if (!result.future().isComplete()) {
            ask(0, crowded ? 0 : LockRequests.maxWaitMillis(dispatcher.options()));
        }
    }

    private void ask(long delayMillis, long maxWaitMillis) {
        long millisLeft = Math.max(0, deadline - ResponseTimes.now());
        long waitMillis = Math.min(millisLeft, maxWaitMillis);
        call = LockRequests.acquire(spec, leaseId, waitMillis);
        trace.addTo(call);
        LeaseClock clock = new LeaseClock();
        abortCall = Promise.promise();
        call.abortedBy = abortCall.future();
        dispatcher
                .run(call, delayMillis, dispatcher.deadline(null) + waitMillis)
                .onComplete(answer -> onAnswer(answer, clock, waitMillis == millisLeft));
    }

    private void onAnswer(AsyncResult<Grant> answer, LeaseClock clock, boolean isLast) {
        if (answer.succeeded()) {
            RenewedLease granted = new RenewedLease(dispatcher, spec, leaseId, answer.result());
            if (granted.start(call.sentAt, clock)) {
                hold(granted);
                return;
            }
        }
        Problem problem = answer.failed() ? call.failure : RenewedLease.CONFIRMED_TOO_LATE;
        mustRelease |= answer.succeeded() || call.certainty.isInDoubt() || problem.status() == 503;
        boolean timedOut = problem.type().equals(TIMEOUT);
        // A node ends a wait early if the lease has lost its place in the queue.
        boolean endedEarly = timedOut && ResponseTimes.now() < deadline;
        if (isLast && !endedEarly || result.future().isComplete() || !timedOut && !problem.isTemporary()) {
            giveUp(problem);
            return;
        }
        if (!timedOut && ++failures == 1) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Waiting for ''{0}'' continues after a failure: {1}",
                    spec.name(),
                    problem.detail());
        }
        ask(timedOut ? 0 : ResponseTimes.backoffMillis(failures), LockRequests.maxWaitMillis(dispatcher.options()));
    }

    void hold(RenewedLease granted) {
        lease = granted;
        lease.released().onComplete(ended);
        result.complete(lease);
    }

    /** Even after a call with an unknown outcome, the caller certainly has no lease. */
    private void giveUp(Problem problem) {
        String reason = switch (problem.type()) {
            case TIMEOUT -> " in time, because others hold it or wait for it.";
            case "outcome-unknown" ->
                ". The cluster did not confirm the request, which may block others for one lease. Try again.";
            default -> ". " + problem.detail();
        };
        Future<Void> release = mustRelease
                ? dispatcher.run(LockRequests.release(spec, leaseId), 0, dispatcher.deadline(null))
                : Future.succeededFuture();
        release.onComplete(ended);
        result.tryFail(problem.toNotDone().withMessage("'" + spec.name() + "' was not acquired" + reason));
    }

    /** Ends the request for a reason that the holder did not choose. */
    void abort(Problem reason) {
        if (lease != null) {
            lease.close(reason.detail(), forBlock);
        } else {
            stopWaiting(reason);
        }
    }

    private void stopWaiting(Problem reason) {
        if (!result.tryFail(reason.toNotDone())) {
            return;
        }
        if (call == null) {
            ended.complete();
        } else {
            abortCall.complete(reason);
        }
    }

    /** Completes when the request has released the lock or left the queue, or has failed to do so. */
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
                if (lease != null) {
                    lease.end();
                } else {
                    stopWaiting(Problem.local("cancelled", "The request for '" + spec.name() + "' was cancelled."));
                }
            });
        }
        return dispatcher.forCaller(ended.future());
    }
}
