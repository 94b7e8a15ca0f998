package io.trivet.console;

import io.trivet.core.Scheduler;
import java.util.function.IntConsumer;

/**
 * Calls a listener at the end of each second, without drift. Also reports when this process stalled, so that its own
 * pauses do not show up as outages of the cluster.
 */
final class OneSecondTimer {
    private static final long SECOND_MILLIS = 1_000;
    private static final long TICK_MILLIS = 50;
    /** A tick that is this late means that the process was frozen or starved of CPU. */
    private static final long STALL_MILLIS = 400;

    private final Scheduler scheduler;
    private final IntConsumer onMissedSeconds;
    private final Listener listener;
    private long due;
    private long maxDelayMillis;
    private boolean stopped;
    private boolean ticking;

    OneSecondTimer(Scheduler scheduler, IntConsumer onMissedSeconds, Listener listener) {
        this.scheduler = scheduler;
        this.onMissedSeconds = onMissedSeconds;
        this.listener = listener;
        this.due = scheduler.nowMillis() + SECOND_MILLIS;
    }

    @FunctionalInterface
    interface Listener {
        /**
         * @param uninterrupted whether this process ran during the entire second
         */
        void secondEnded(boolean uninterrupted);
    }

    /** The seconds in which the timer did not run count as missed. */
    void start() {
        stopped = false;
        if (!ticking) {
            ticking = true;
            scheduleTick();
        }
    }

    void stop() {
        stopped = true;
    }

    private void scheduleTick() {
        long next = Math.min(due, scheduler.nowMillis() + TICK_MILLIS);
        scheduler.schedule(Math.max(1, next - scheduler.nowMillis()), () -> tick(next));
    }

    private void tick(long expected) {
        if (stopped) {
            ticking = false;
            return;
        }
        maxDelayMillis = Math.max(maxDelayMillis, scheduler.nowMillis() - expected);
        if (scheduler.nowMillis() < due) {
            scheduleTick();
            return;
        }
        long missedSeconds = (scheduler.nowMillis() - due) / SECOND_MILLIS;
        due += SECOND_MILLIS * (missedSeconds + 1);
        boolean uninterrupted = maxDelayMillis < STALL_MILLIS;
        maxDelayMillis = 0;
        scheduleTick();
        if (missedSeconds > 0) {
            onMissedSeconds.accept((int) Math.min(missedSeconds, Integer.MAX_VALUE));
        }
        listener.secondEnded(uninterrupted);
    }
}
