package io.trivet.blocking;

import io.vertx.core.Future;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A running watch or observation. It moves to another node by itself, until you close it or its client. */
public final class Subscription implements AutoCloseable {
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();

    Subscription(BlockingRuntime runtime, Future<@Nullable Void> end, Runnable close) {
        onClose(close);
        end.onComplete(over -> runtime.runCallback(() -> {
            if (over.succeeded()) {
                ended.complete(null);
            } else {
                BlockingRuntime.warn("A watch of Trivet has ended, and reports no more changes.", over.cause());
                ended.completeExceptionally(over.cause());
            }
        }));
    }

    Subscription onClose(Runnable action) {
        closed.thenRun(action);
        return this;
    }

    /** Succeeds after the close. Fails if the subscription cannot go on, for example because your token is revoked. */
    public CompletableFuture<@Nullable Void> ended() {
        return ended.copy();
    }

    /** Stops the reports. A listener that is running can finish. */
    @Override
    public void close() {
        closed.complete(null);
    }
}
