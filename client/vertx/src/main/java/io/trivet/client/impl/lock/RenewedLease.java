package io.trivet.client.impl.lock;

import io.trivet.client.Lease;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.ResponseTimes;
import io.trivet.client.impl.call.VertxContext;
import io.trivet.client.impl.lock.LockRequests.Grant;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Renews a lease, and gives it up before the cluster can expire it. Any thread may call the
 * public methods. The others belong to the client's event loop.
 */
sealed class RenewedLease implements Lease permits OwnedKeys.KeyLease {
    static final Problem CONFIRMED_TOO_LATE =
            Problem.local("lease-expired", "The lease was over before it was confirmed. Use a longer lease.");

    private static final long RETRY_MILLIS = 100;

    /** Timers stand still while the machine is suspended, so a long one would report the loss late. */
    private static final long MAX_EXPIRY_TIMER_MILLIS = 1_000;

    private final CallDispatcher dispatcher;
    private final LockSpec spec;
    private final UUID id;
    private final Grant grant;
    final Duration length;
    private final Promise<String> lost = Promise.promise();
    private final Promise<Void> released = Promise.promise();
    private final AtomicBoolean releasing = new AtomicBoolean();
    private long renewalTimer = -1;
    private long expiryTimer = -1;
    private String lastFailure = "";

    // The monitor guards these fields, so that no renewal can revive a lease that a thread has seen as over.
    private LeaseClock clock;
    private long heldUntil;
    private boolean ended;

    RenewedLease(CallDispatcher dispatcher, LockSpec spec, UUID id, Grant grant) {
        this.dispatcher = dispatcher;
        this.spec = spec;
        this.id = id;
        this.grant = grant;
        this.length = spec.lease();
    }

    /** Starts the renewals. Returns false if the grant came too late to be of use. */
    synchronized boolean start(long sentAt, LeaseClock sinceRequest) {
        long startedAt = sentAt + grant.waitedMillis();
        clock = sinceRequest;
        heldUntil = heldUntil(startedAt);
        return extend(startedAt, sinceRequest);
    }

    /** The last fifth covers differences between the clocks of the workers, and gives the holder time to stop. */
    private long heldUntil(long startedAt) {
        return startedAt + length.toMillis() * 4 / 5;
    }

    /** Counts from sending, because the cluster may have started the lease at any moment since then. */
    synchronized boolean extend(long sentAt, LeaseClock sinceRequest) {
        if (!isHeld()) {
            return false;
        }
        clock = sinceRequest;
        heldUntil = heldUntil(sentAt);
        cancelTimers();
        awaitExpiry(sentAt);
        renewalTimer = runAt(sentAt + length.toMillis() / 4, this::renew);
        lastFailure = "";
        return true;
    }

    private void awaitExpiry(long startedAt) {
        expiryTimer = runAt(Math.min(heldUntil(startedAt), ResponseTimes.now() + MAX_EXPIRY_TIMER_MILLIS), () -> {
            if (isHeld()) {
                awaitExpiry(startedAt);
            } else {
                expire(startedAt + length.toMillis());
            }
        });
    }

    private void renew() {
        if (isHeld()) {
            requestRenewal();
        }
    }

    void requestRenewal() {
        NodeRequest<Grant> request = LockRequests.renew(spec, id);
        LeaseClock sinceRequest = new LeaseClock();
        dispatcher.run(request, 0, dispatcher.deadline(null)).onComplete(renewed -> {
            // A delayed copy of the first request can acquire the lock again, after others have held it.
            if (renewed.succeeded() && renewed.result().fencingNumber() == fencingNumber()) {
                extend(request.sentAt, sinceRequest);
            } else if (renewed.succeeded() || request.failure.isLeaseLost()) {
                lose("it has expired, or somebody else has released it.");
            } else {
                onRenewalFailed(request.failure);
            }
        });
    }

    void onRenewalFailed(Problem problem) {
        lastFailure = " The last renewal failed: " + problem.detail();
        // After its home has moved, a lease holds until it expires, but this site cannot renew it.
        if (isHeld() && !problem.requiresHome()) {
            renewalTimer = runAt(ResponseTimes.now() + Math.max(RETRY_MILLIS, length.toMillis() / 50), this::renew);
        }
    }

    Future<Void> requestRelease() {
        return dispatcher.run(LockRequests.release(spec, id), 0, dispatcher.deadline(null));
    }

    private long runAt(long time, Runnable task) {
        return dispatcher.context().setTimer(Math.max(1, time - ResponseTimes.now()), fired -> task.run());
    }

    private void cancelTimers() {
        dispatcher.context().cancelTimer(renewalTimer);
        dispatcher.context().cancelTimer(expiryTimer);
    }

    /**
     * The lock stays until the full lease is over. Otherwise the next holder could start while this one still stops.
     */
    private void expire(long overAt) {
        if (reportLoss("it was not renewed in time." + lastFailure)) {
            expiryTimer = runAt(overAt, this::sendRelease);
        }
    }

    /** Tells the holder, and then releases the lock. If the release fails, the lease expires. */
    void lose(String reason) {
        if (reportLoss(reason)) {
            sendRelease();
        }
    }

    /** The client is closing, so its timers stop. A lease that is already lost is left to expire. */
    void close(String reason, boolean forBlock) {
        if (forBlock && reportLoss(reason) && !dispatcher.isClosed()) {
            // The block releases the lock when it ends. If it takes too long, the closed client calls this again.
            return;
        }
        lose(reason);
        if (lost.future().isComplete() && releasing.compareAndSet(false, true)) {
            cancelTimers();
            released.complete();
        }
    }

    private boolean reportLoss(String reason) {
        return markEnded() && lost.tryComplete("The lease of '" + spec.name() + "' is lost: " + reason);
    }

    /** Like {@link #release}, but completes on the client's event loop. */
    Future<Void> end() {
        markEnded();
        sendRelease();
        return released.future();
    }

    private synchronized boolean markEnded() {
        boolean first = !ended;
        ended = true;
        return first;
    }

    /** After a loss, a failed release is not worth reporting: the holder has nothing left to release. */
    private void sendRelease() {
        if (releasing.compareAndSet(false, true)) {
            dispatcher.context().emit(now -> {
                cancelTimers();
                Future<Void> sent = requestRelease();
                (lost.future().isComplete() ? sent.otherwiseEmpty() : sent).onComplete(released);
            });
        }
    }

    /** Completes once the lease has ended and the attempt to release the lock is over. */
    Future<Void> released() {
        return released.future();
    }

    @Override
    public UUID id() {
        return id;
    }

    @Override
    public String key() {
        return spec.key();
    }

    @Override
    public long fencingNumber() {
        return grant.fencingNumber();
    }

    @Override
    public int permit() {
        return grant.permit();
    }

    @Override
    public synchronized boolean isHeld() {
        return !ended && clock.now() < heldUntil;
    }

    @Override
    public Lease onLost(Handler<String> handler) {
        Objects.requireNonNull(handler, "handler");
        VertxContext caller = dispatcher.context().caller();
        lost.future().onSuccess(reason -> caller.runOnContext(now -> handler.handle(reason)));
        return this;
    }

    @Override
    public Future<Void> release() {
        return dispatcher.forCaller(end());
    }

    @Override
    public String toString() {
        return spec.name() + " (fencing number " + fencingNumber() + ")";
    }
}
