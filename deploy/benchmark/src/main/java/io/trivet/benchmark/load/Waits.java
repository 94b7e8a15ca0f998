package io.trivet.benchmark.load;

import io.trivet.deploy.tools.UserError;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits of the command's own thread, each with a limit. */
public final class Waits {
    private Waits() {}

    public static <T> T result(String what, Duration timeout, Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new UserError(what + ": " + e.getCause().getMessage());
        } catch (TimeoutException e) {
            throw new UserError(what + ": not done within " + timeout.toSeconds() + " s.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError(what + ": interrupted.");
        }
    }
}
