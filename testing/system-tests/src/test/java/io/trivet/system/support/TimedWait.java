package io.trivet.system.support;

import io.trivet.fixture.Waits;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;

/** Polls a real cluster with a time limit, and lets the time of a fault pass. */
public final class TimedWait {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration FAST_POLL_INTERVAL = Duration.ofMillis(20);

    private TimedWait() {}

    /**
     * @param missing describes the unmet condition, or is empty once the condition holds
     */
    public static void until(String what, Duration limit, Supplier<Optional<String>> missing) {
        until(what, limit, POLL_INTERVAL, missing);
    }

    /** Polls more often, to catch a short-lived state or to measure a time. */
    public static void untilPromptly(String what, Duration limit, Supplier<Optional<String>> missing) {
        until(what, limit, FAST_POLL_INTERVAL, missing);
    }

    private static void until(String what, Duration limit, Duration between, Supplier<Optional<String>> missing) {
        poll(limit, between, missing, Optional::isEmpty).ifPresent(why -> {
            throw new AssertionError(what + ": timed out after " + limit.toSeconds() + " s. " + why);
        });
    }

    /** Repeats the attempt until its result is accepted or the limit has passed. Returns the last result. */
    public static <T> T poll(Duration limit, Duration between, Supplier<T> attempt, Predicate<T> accepted) {
        AtomicReference<T> last = new AtomicReference<>();
        try {
            // The additional interval lets an attempt follow every attempt that failed within the limit.
            return Waits.within(limit.plus(between)).pollInterval(between).until(attempt::get, result -> {
                last.set(result);
                return accepted.test(result);
            });
        } catch (ConditionTimeoutException late) {
            // Awaitility also throws this if an attempt succeeds after the limit. That result still counts.
            return last.get();
        }
    }

    /** Waits for a task on another thread, and passes on its assertion error. */
    public static void join(Duration limit, CompletableFuture<Void> task) {
        try {
            task.orTimeout(limit.toSeconds(), TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof AssertionError error ? error : new AssertionError(e.getCause());
        }
    }

    /** Lets a deliberate time pass, such as the length of a fault. Never use it to wait for a condition. */
    public static void sleep(Duration time) {
        new CompletableFuture<Void>()
                .completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
