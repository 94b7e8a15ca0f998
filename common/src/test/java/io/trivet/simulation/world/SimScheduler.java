package io.trivet.simulation.world;

import io.trivet.core.Scheduler;
import java.util.ArrayDeque;

/**
 * Models the event loop of one process. Each timer or delivery runs as one <em>turn</em>. A paused process queues its
 * turns, and runs them in order when it resumes. A killed process never runs again.
 */
public final class SimScheduler implements Scheduler {
    private final VirtualTime world;
    private final long monotonicOffset;
    private final SimWallClock wallClock;
    private final ArrayDeque<Runnable> backlog = new ArrayDeque<>();
    private long pausedUntil;
    private boolean killed;
    private boolean inTurn;
    private boolean drainScheduled;

    /**
     * @param monotonicOffset the value of this process's monotonic clock at the start of the run
     */
    public SimScheduler(VirtualTime world, long monotonicOffset, SimWallClock wallClock) {
        this.world = world;
        this.monotonicOffset = monotonicOffset;
        this.wallClock = wallClock;
    }

    public VirtualTime world() {
        return world;
    }

    @Override
    public long nowMillis() {
        return monotonicOffset + world.now();
    }

    @Override
    public long wallClockMillis() {
        return wallClock.at(world.now());
    }

    @Override
    public VirtualTime.Event schedule(long millis, Runnable task) {
        Turn turn = new Turn(task);
        world.enqueue(millis, turn);
        return turn;
    }

    /** Runs after all events queued for this time, so that messages that arrive together are batched together. */
    @Override
    public void runAtEndOfTurn(Runnable task) {
        schedule(0, task);
    }

    /** Runs the task in its own turn, now or when the process resumes. */
    public void deliver(Runnable task) {
        if (inTurn) {
            schedule(0, task);
        } else if (mustWait()) {
            backlog.add(task);
        } else if (!killed) {
            takeTurn(task);
        }
    }

    /** Pauses until this virtual time. An existing pause can only get longer. */
    public void pause(long until) {
        pausedUntil = Math.max(pausedUntil, until);
        scheduleDrain();
    }

    public void resume() {
        pausedUntil = Math.min(pausedUntil, world.now());
        drainScheduled = false;
        scheduleDrain();
    }

    /** Drops all timers and deliveries. Messages that were already sent still arrive. */
    public void kill() {
        killed = true;
        backlog.clear();
    }

    public boolean isAlive() {
        return !killed;
    }

    public boolean isPaused() {
        return pausedUntil > world.now();
    }

    private boolean mustWait() {
        return !killed && (!backlog.isEmpty() || isPaused());
    }

    private void takeTurn(Runnable turn) {
        inTurn = true;
        try {
            turn.run();
        } finally {
            inTurn = false;
        }
    }

    private void scheduleDrain() {
        if (!drainScheduled && !killed) {
            drainScheduled = true;
            world.schedule(pausedUntil - world.now(), this::drain);
        }
    }

    private void drain() {
        drainScheduled = false;
        if (killed || backlog.isEmpty() && !isPaused()) {
            return;
        }
        if (!isPaused()) {
            takeTurn(backlog.poll());
        }
        scheduleDrain();
    }

    private final class Turn extends VirtualTime.Event {
        Turn(Runnable task) {
            super(task);
        }

        @Override
        void fire() {
            if (mustWait()) {
                backlog.add(this);
            } else if (!killed) {
                takeTurn(this);
            }
        }
    }
}
