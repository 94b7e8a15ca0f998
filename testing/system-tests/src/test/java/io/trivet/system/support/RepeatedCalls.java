package io.trivet.system.support;

import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Repeats blocking calls on its own thread. Faults may fail the calls, but any other failure ends the thread. */
public final class RepeatedCalls implements AutoCloseable {
    private final AtomicLong succeeded = new AtomicLong();
    private final CompletableFuture<Void> end;
    private volatile boolean running = true;

    public RepeatedCalls(String name, Duration pause, Runnable calls) {
        end = CompletableFuture.runAsync(() -> repeat(calls, pause), task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.start();
        });
    }

    private void repeat(Runnable calls, Duration pause) {
        while (running) {
            try {
                calls.run();
                succeeded.incrementAndGet();
            } catch (NotDoneException | OutcomeUnknownException duringAFault) {
                // The next calls take its place.
            }
            TimedWait.sleep(pause);
        }
    }

    /** Passes on the failure that has ended the thread, if any. */
    public void check() {
        if (end.isDone()) {
            TimedWait.join(Duration.ZERO, end);
        }
    }

    /** Waits for the current calls, and passes on their failure. Returns how often the calls have succeeded. */
    public long stop(Duration limit) {
        close();
        TimedWait.join(limit, end);
        return succeeded.get();
    }

    /** Stops without waiting. */
    @Override
    public void close() {
        running = false;
    }
}
