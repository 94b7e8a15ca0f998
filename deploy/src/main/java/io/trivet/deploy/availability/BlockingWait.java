package io.trivet.deploy.availability;

import io.trivet.deploy.tools.UserError;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits of the command's own thread, each with a limit. */
final class BlockingWait {
    private BlockingWait() {}

    static <T> T result(String what, Duration limit, Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new UserError(what + ": " + e.getCause().getMessage());
        } catch (TimeoutException e) {
            throw new UserError(what + ": not done within " + limit.toSeconds() + " s.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError(what + ": interrupted.");
        }
    }
}
