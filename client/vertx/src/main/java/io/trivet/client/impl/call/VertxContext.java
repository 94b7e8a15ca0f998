package io.trivet.client.impl.call;

import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.spi.metrics.VertxMetrics;

/**
 * A context of Vert.x, with the operations that its public API lacks. Applications bring their own version of Vert.x,
 * so no other class of the client may use an internal API.
 */
public final class VertxContext {
    private final ContextInternal context;

    private VertxContext(ContextInternal context) {
        this.context = context;
    }

    /** Returns the context of the calling thread. Vert.x creates one for a plain thread. */
    static VertxContext ofCaller(Vertx vertx) {
        return new VertxContext((ContextInternal) vertx.getOrCreateContext());
    }

    /** Returns the context of the calling thread, which must have one. It may belong to any instance of Vert.x. */
    public static VertxContext current() {
        return new VertxContext(ContextInternal.current());
    }

    /** Returns the context of the calling thread in the same instance of Vert.x. */
    public VertxContext caller() {
        return ofCaller(context.owner());
    }

    /** Like {@code caller().promise()}, but allocates less, because every call needs it. */
    <T> Promise<T> callerPromise() {
        return context.owner().promise();
    }

    /** A duplicated context holds the local data of one request. Returns the context that it was duplicated from. */
    VertxContext original() {
        return new VertxContext(context.unwrap());
    }

    /** Returns this context if it runs on an event loop, and otherwise a new context that does. */
    VertxContext orNewEventLoop() {
        return context.isEventLoopContext()
                ? this
                : new VertxContext(context.owner().createEventLoopContext());
    }

    /** Returns a promise whose handlers run on this context. */
    public <T> Promise<T> promise() {
        return context.promise();
    }

    /** Returns a future whose handlers run on this context. */
    public Future<Void> succeededFuture() {
        return context.succeededFuture();
    }

    /** Runs the task later, even if the caller is on this context. */
    public void runOnContext(Handler<Void> task) {
        context.runOnContext(task);
    }

    /** Runs the task at once if the caller is on this context's thread, and otherwise later. */
    public void emit(Handler<Void> task) {
        context.emit(task);
    }

    /** Runs the task on the calling thread. An exception goes to this context's exception handler. */
    public void dispatch(Runnable task) {
        context.dispatch(task);
    }

    /** The timer fires on this context, whichever thread sets it. Undeploying a verticle does not cancel it. */
    public long setTimer(long millis, Handler<Long> handler) {
        return context.setTimer(millis, handler);
    }

    /** Like {@link #setTimer}, but repeats. */
    public long setPeriodic(long millis, Handler<Long> handler) {
        return context.setPeriodic(millis, handler);
    }

    public void cancelTimer(long timer) {
        context.owner().cancelTimer(timer);
    }

    /** The hook runs when this context's verticle is undeployed, or when Vert.x closes. */
    public void addCloseHook(Closeable hook) {
        context.closeFuture().add(hook);
    }

    public void removeCloseHook(Closeable hook) {
        context.closeFuture().remove(hook);
    }

    public boolean isClosed() {
        return context.closeFuture().isClosed();
    }

    /** Returns null if metrics are off. */
    VertxMetrics metrics() {
        return context.owner().metrics();
    }
}
