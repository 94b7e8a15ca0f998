package io.trivet.shareddata;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.VertxInternal;

/** Creates futures whose handlers run on a certain context. This needs internal APIs of Vert.x. */
final class ContextFutures {
    private ContextFutures() {}

    static <T> Promise<T> callerPromise(Vertx vertx) {
        return ((VertxInternal) vertx).promise();
    }

    static <T> Future<T> failedForCaller(Vertx vertx, Throwable cause) {
        return ((VertxInternal) vertx).getOrCreateContext().failedFuture(cause);
    }

    /** Returns a succeeded future on a new context. Vert.x never closes the resources that this context creates. */
    static Future<Void> onDetachedContext(Vertx vertx) {
        return ((VertxInternal) vertx)
                .contextBuilder()
                .withCloseFuture(new CloseFuture())
                .build()
                .succeededFuture();
    }
}
