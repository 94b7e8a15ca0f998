package io.trivet.system;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Blocks the test thread until a result or condition arrives, with a time limit. */
final class TimedWait {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration FAST_POLL_INTERVAL = Duration.ofMillis(20);

    private TimedWait() {}

    static <T> T result(String what, Duration limit, Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AssertionError violation) {
                throw violation;
            }
            throw new AssertionError(what + ": failed with " + e.getCause(), e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError(what + ": timed out after " + limit.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(what + ": interrupted", e);
        }
    }

    /**
     * @param missing describes the unmet condition, or is empty once the condition holds
     */
    static void until(String what, Duration limit, Supplier<Optional<String>> missing) {
        until(what, limit, POLL_INTERVAL, missing);
    }

    /** Polls more often, to catch a short-lived state or to measure a time. */
    static void untilPromptly(String what, Duration limit, Supplier<Optional<String>> missing) {
        until(what, limit, FAST_POLL_INTERVAL, missing);
    }

    private static void until(String what, Duration limit, Duration between, Supplier<Optional<String>> missing) {
        long startNanos = System.nanoTime();
        for (Optional<String> why = missing.get(); why.isPresent(); why = missing.get()) {
            if (System.nanoTime() - startNanos > limit.toNanos()) {
                throw new AssertionError(what + ": timed out after " + limit.toSeconds() + " s. " + why.get());
            }
            sleep(between);
        }
    }

    static void sleep(Duration time) {
        new CompletableFuture<Void>()
                .completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
