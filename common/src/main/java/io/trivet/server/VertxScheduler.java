package io.trivet.server;

import io.trivet.core.Scheduler;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.impl.future.FutureBase;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** The time of one event loop. Only that event loop may use it: what runs on it shares state without locks. */
public final class VertxScheduler implements Scheduler {
    private final SharedTimers timers;
    private final Context context;
    private final Thread loop;
    private final Queue<Runnable> endOfTurnTasks = new ArrayDeque<>();
    private boolean runScheduled;

    private VertxScheduler(Vertx vertx, Context context) {
        this.timers = new SharedTimers(vertx);
        this.context = context;
        this.loop = Thread.currentThread();
        // Without this, Vert.x drops what a listener throws if its future has no context, like Promise.promise().
        FutureBase.exceptionHandler(loop, VertxScheduler::report);
    }

    private static void report(Throwable bug) {
        Optional.ofNullable(ContextInternal.current())
                .ifPresentOrElse(
                        context -> context.reportException(bug),
                        () -> LoggerFactory.getLogger(VertxScheduler.class).error("Unhandled exception", bug));
    }

    /** The time of the event loop that calls this. */
    public static VertxScheduler forCurrentEventLoop(Vertx vertx) {
        return Optional.ofNullable(Vertx.currentContext())
                .filter(context -> context.isEventLoopContext() && Context.isOnEventLoopThread())
                .map(context -> new VertxScheduler(vertx, context))
                .orElseThrow(() -> new IllegalStateException("not on an event loop"));
    }

    @Override
    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public long wallClockMillis() {
        return System.currentTimeMillis();
    }

    /** After at least a millisecond, and up to a thirtieth later than asked for. */
    @Override
    public Cancellable schedule(long millis, Runnable task) {
        checkEventLoop();
        return timers.after(nowMillis(), millis, task);
    }

    @Override
    public void runAtEndOfTurn(Runnable task) {
        checkEventLoop();
        endOfTurnTasks.add(task);
        scheduleRun();
    }

    private void scheduleRun() {
        if (!runScheduled && !endOfTurnTasks.isEmpty()) {
            runScheduled = true;
            context.runOnContext(turn -> runEndOfTurnTasks());
        }
    }

    /** What is added meanwhile waits for the next turn, or turns that feed each other would let nothing else run. */
    private void runEndOfTurnTasks() {
        int due = endOfTurnTasks.size();
        try {
            while (due > 0) {
                due--;
                endOfTurnTasks.remove().run();
            }
        } finally {
            // Also when a task has thrown: the others are not to blame.
            runScheduled = false;
            scheduleRun();
        }
    }

    private void checkEventLoop() {
        if (Thread.currentThread() != loop) {
            throw new IllegalStateException("the time of " + loop.getName() + ", used by another thread");
        }
    }
}
