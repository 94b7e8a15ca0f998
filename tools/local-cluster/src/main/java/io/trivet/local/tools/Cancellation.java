package io.trivet.local.tools;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Tells a running command that the user has pressed Ctrl-C or closed the terminal. The command cleans up on its own
 * thread, and the JVM waits for that before it exits.
 */
public final class Cancellation {
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(2);

    private final CountDownLatch cancelled = new CountDownLatch(1);
    private final CountDownLatch cleanedUp = new CountDownLatch(1);

    /** Creates a cancellation that the JVM's shutdown triggers. You must call {@link #cleanupFinished} in the end. */
    public static Cancellation onShutdown() {
        Cancellation cancellation = new Cancellation();
        Runtime.getRuntime().addShutdownHook(new Thread(cancellation::cancel));
        return cancellation;
    }

    /** Waits for the whole duration, even after Ctrl-C. */
    public static void sleepUncancellably(Duration duration) {
        new Cancellation().await(duration);
    }

    /** Cancels the command and waits until it has cleaned up. */
    public void cancel() {
        cancelled.countDown();
        await(cleanedUp, CLEANUP_TIMEOUT);
    }

    public void cleanupFinished() {
        cleanedUp.countDown();
    }

    /** Returns true as soon as the command is cancelled, or false after the timeout. */
    public boolean await(Duration timeout) {
        return await(cancelled, timeout);
    }

    /** Waits for the duration, but throws a {@link UserError} as soon as the command is cancelled. */
    public void sleep(Duration duration) {
        if (await(duration)) {
            throw UserError.interrupted("Interrupted.");
        }
    }

    public void throwIfCancelled() {
        sleep(Duration.ZERO);
    }

    private static boolean await(CountDownLatch latch, Duration timeout) {
        try {
            return latch.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
