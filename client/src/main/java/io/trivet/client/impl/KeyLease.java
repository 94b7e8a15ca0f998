package io.trivet.client.impl;

import io.trivet.client.ConditionFailedException;
import io.trivet.client.Lease;
import io.trivet.client.WriteResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Renews a key that this client has created, and gives it up before the cluster can expire it. Any thread may call the
 * public methods. The others belong to the client's event loop.
 */
final class KeyLease implements Lease {
    private static final long RETRY_MILLIS = 100;

    private final CallDispatcher dispatcher;
    private final LockStore store;
    private final String key;
    private final int permit;
    private final Duration length;
    private final WriteResult created;
    private final Promise<String> lost = Promise.promise();
    private final Promise<Void> removed = Promise.promise();
    private final AtomicBoolean deleting = new AtomicBoolean();
    private long renewalTimer = -1;
    private long expiryTimer = -1;
    private String lastFailure = "";

    // The monitor guards these two fields, so that no renewal can revive a lease that a thread has seen as over.
    private long heldUntil = Long.MAX_VALUE;
    private boolean ended;

    KeyLease(CallDispatcher dispatcher, LockStore store, String key, int permit, Duration length, WriteResult created) {
        this.dispatcher = dispatcher;
        this.store = store;
        this.key = key;
        this.permit = permit;
        this.length = length;
        this.created = created;
    }

    /** Starts the renewals. Fails if the confirmation of the key came too late to be of use. */
    Future<KeyLease> start(long sentAt) {
        extend(sentAt);
        if (isHeld()) {
            return Future.succeededFuture(this);
        }
        Problem late =
                Problem.local("lease-expired", "The lease was over before it was confirmed. Use a longer lease.");
        return end().transform(deleted -> Future.failedFuture(late.toNotDone()));
    }

    /** Counts from sending, because the cluster may have started the lease at any moment since then. */
    private synchronized void extend(long sentAt) {
        if (isHeld()) {
            // The last fifth covers differences between the clocks of the workers, and gives the holder time to stop.
            heldUntil = sentAt + length.toMillis() * 4 / 5;
            cancelTimers();
            expiryTimer = runAt(heldUntil, () -> expire(sentAt + length.toMillis()));
            renewalTimer = runAt(sentAt + length.toMillis() / 4, this::renew);
            lastFailure = "";
        }
    }

    private void renew() {
        if (!isHeld()) {
            return;
        }
        long sentAt = ResponseTimes.now();
        store.renew(key, created.etag(), length).onComplete(renewed -> extend(sentAt), cause -> {
            if (cause instanceof ConditionFailedException) {
                lose("its key was deleted or has expired.");
            } else if (isHeld()) {
                lastFailure = " The last renewal failed: " + cause.getMessage();
                renewalTimer = runAt(ResponseTimes.now() + Math.max(RETRY_MILLIS, length.toMillis() / 50), this::renew);
            }
        });
    }

    private long runAt(long time, Runnable task) {
        return dispatcher.context().setTimer(Math.max(1, time - ResponseTimes.now()), fired -> task.run());
    }

    private void cancelTimers() {
        dispatcher.context().cancelTimer(renewalTimer);
        dispatcher.context().cancelTimer(expiryTimer);
    }

    /** The key stays until the full lease is over. Otherwise the next holder could start while this one still stops. */
    private void expire(long overAt) {
        if (reportLoss("it was not renewed in time." + lastFailure)) {
            expiryTimer = runAt(overAt, this::deleteKey);
        }
    }

    /** Tells the holder, and then deletes the key. If the deletion fails, the key expires. */
    void lose(String reason) {
        if (reportLoss(reason)) {
            deleteKey();
        }
    }

    private boolean reportLoss(String reason) {
        return markEnded() && lost.tryComplete("The lease of '" + key + "' is lost: " + reason);
    }

    /** Like {@link #release}, but completes on the client's event loop. */
    Future<Void> end() {
        markEnded();
        deleteKey();
        return removed.future();
    }

    private synchronized boolean markEnded() {
        boolean first = !ended;
        ended = true;
        return first;
    }

    /** After a loss, a failed deletion is not worth reporting: the holder has nothing left to release. */
    private void deleteKey() {
        if (deleting.compareAndSet(false, true)) {
            dispatcher.context().emit(now -> {
                cancelTimers();
                Future<Void> deleted = store.delete(key, created.etag());
                (lost.future().isComplete() ? deleted.otherwiseEmpty() : deleted).onComplete(removed);
            });
        }
    }

    String key() {
        return key;
    }

    /** Completes once the lease has ended and the attempt to delete its key is over. */
    Future<Void> removed() {
        return removed.future();
    }

    @Override
    public long fencingNumber() {
        return created.fencingNumber();
    }

    @Override
    public int permit() {
        return permit;
    }

    @Override
    public synchronized boolean isHeld() {
        return !ended && ResponseTimes.now() < heldUntil;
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
        return key + " (fencing number " + fencingNumber() + ")";
    }
}
