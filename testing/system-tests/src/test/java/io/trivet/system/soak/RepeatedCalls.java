package io.trivet.system.soak;

import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Repeats blocking calls on its own thread. Faults may fail the calls, but any other failure ends the thread. */
final class RepeatedCalls {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(4);

    private final AtomicLong succeeded = new AtomicLong();
    private final CompletableFuture<Void> end;
    private volatile boolean running = true;

    RepeatedCalls(String name, Runnable calls) {
        end = CompletableFuture.runAsync(() -> repeat(calls), task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.start();
        });
    }

    private void repeat(Runnable calls) {
        while (running) {
            try {
                calls.run();
                succeeded.incrementAndGet();
            } catch (NotDoneException | OutcomeUnknownException duringAFault) {
                // The next calls take its place.
            }
            TimedWait.sleep(PAUSE);
        }
    }

    /** Passes on the failure that has ended the thread, if any. Returns how often the calls have succeeded. */
    long stop() {
        running = false;
        TimedWait.join(STOP_TIMEOUT, end);
        return succeeded.get();
    }
}
