package io.trivet.support;

import io.trivet.local.tools.UserError;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocks a command's main thread until a future completes. Never use it on an event loop. */
public final class BlockingWait {
    private BlockingWait() {}

    /** Returns the future's result. Every failure becomes a {@link UserError} that names the activity. */
    public static <T> T described(String activity, Duration timeout, Future<T> future) {
        Future<T> described = future.recover(
                failure -> Future.failedFuture(new UserError(activity + " failed: " + failure.getMessage())));
        return result(activity, timeout, described);
    }

    /**
     * Returns the future's result. Rethrows a runtime exception, and turns any other failure into a {@link UserError}.
     *
     * @param activity starts the error message, for example "Stopping the clients"
     */
    public static <T> T result(String activity, Duration timeout, Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new UserError(activity + " failed: " + e.getCause().getMessage());
        } catch (TimeoutException e) {
            throw new UserError(activity + " did not finish within " + timeout.toSeconds() + " s.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError(activity + " was interrupted.");
        }
    }
}
