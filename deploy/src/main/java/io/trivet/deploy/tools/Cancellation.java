package io.trivet.deploy.tools;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The wish of whoever typed Ctrl-C, or closed the terminal, that all of it end. It is fulfilled by the thread that is
 * at work; the process waits until that has cleared up.
 */
public final class Cancellation {
    private static final Duration CLEARING_UP = Duration.ofMinutes(2);

    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch clearedUp = new CountDownLatch(1);

    /** From now on the end of this process waits for {@link #cleanupFinished}. */
    public static Cancellation onShutdown() {
        Cancellation interruption = new Cancellation();
        Runtime.getRuntime().addShutdownHook(new Thread(interruption::cancel));
        return interruption;
    }

    public void cancel() {
        asked.countDown();
        await(clearedUp, CLEARING_UP);
    }

    public void cleanupFinished() {
        clearedUp.countDown();
    }

    /** Whether it has come; waits for it that long. */
    public boolean await(Duration time) {
        return await(asked, time);
    }

    public void throwIfCancelled() {
        if (await(Duration.ZERO)) {
            throw new UserError("Interrupted.", 130);
        }
    }

    private static boolean await(CountDownLatch latch, Duration time) {
        try {
            return latch.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
