package io.trivet.membership;

import io.trivet.core.Scheduler;
import io.trivet.core.Scheduler.Cancellable;
import io.trivet.scheduler.NodeClock;
import io.trivet.scheduler.NodeLoop;
import java.util.random.RandomGenerator;

/** An event loop in virtual time. */
public record VirtualLoop(Scheduler timers, NodeClock clock, RandomGenerator random) implements NodeLoop {
    public VirtualLoop(Scheduler timers, RandomGenerator random) {
        this(timers, new NodeClock(timers::wallClockMillis, timers::nowMillis), random);
    }

    @Override
    public long nowMillis() {
        return timers.nowMillis();
    }

    @Override
    public long wallClockMillis() {
        return clock.millis();
    }

    @Override
    public Cancellable schedule(long millis, Runnable task) {
        return timers.schedule(millis, task);
    }

    @Override
    public void runAtEndOfTurn(Runnable task) {
        timers.runAtEndOfTurn(task);
    }

    @Override
    public void execute(Runnable task) {
        timers.schedule(0, task);
    }
}
