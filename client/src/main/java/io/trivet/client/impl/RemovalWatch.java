package io.trivet.client.impl;

import io.trivet.client.KeyEvent;
import io.trivet.client.KeyWatch;
import io.trivet.client.WatchOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;

/**
 * Wakes a waiter whenever a key that blocks it may be gone. That includes the start of each watch, because the key may
 * have gone before. A skipped removal does no harm: the key then exists again.
 */
final class RemovalWatch {
    private final LockManager locks;
    private final Runnable wake;
    private final Handler<Throwable> onFailure;
    private String prefix;
    private Future<KeyWatch> watch;

    RemovalWatch(LockManager locks, Runnable wake, Handler<Throwable> onFailure) {
        this.locks = locks;
        this.wake = wake;
        this.onFailure = onFailure;
    }

    /** Watches this prefix instead of the previous one. A waiter of the same client needs no connection. */
    void follow(String next) {
        if (next.equals(prefix)) {
            return;
        }
        close();
        prefix = next;
        locks.localWaiter(next).ifPresentOrElse(this::followLocal, this::followRemote);
    }

    private void followLocal(KeyLease waiter) {
        waiter.removed().onComplete(removed -> {
            close();
            wake.run();
        });
    }

    private void followRemote() {
        Future<KeyWatch> opening = locks.client().watch(prefix, new WatchOptions().setValues(false));
        watch = opening;
        Handler<Throwable> failed = cause -> {
            if (watch == opening) {
                close();
                onFailure.handle(cause);
            }
        };
        opening.onComplete(open -> open.exceptionHandler(failed).handler(this::onEvent), failed);
    }

    private void onEvent(KeyEvent event) {
        KeyEvent.Type type = event.type();
        // READY also follows each reset and each interruption.
        if (type == KeyEvent.Type.READY || type == KeyEvent.Type.DELETE || type == KeyEvent.Type.EXPIRE) {
            wake.run();
        }
    }

    void close() {
        if (watch != null) {
            watch.onSuccess(KeyWatch::close);
        }
        watch = null;
        prefix = null;
    }
}
