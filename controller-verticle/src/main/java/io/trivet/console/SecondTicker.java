package io.trivet.console;

import io.trivet.core.Scheduler;
import java.util.function.IntConsumer;

/**
 * Calls at the end of each second. It does not drift, and tells of the time in which this process did not run: of whole
 * seconds, and of a second that it stood still in. Whoever stood still himself cannot say what others did meanwhile.
 */
final class SecondTicker {
    private static final long SECOND_MILLIS = 1_000;
    private static final long TICK_MILLIS = 50;
    /** A beat that comes so much later: this process was frozen, or got no processor. */
    private static final long STALL_MILLIS = 400;

    private final Scheduler timing;
    private final IntConsumer onMissedSeconds;
    private final Listener listener;
    private long due;
    private long maxDelayMillis;
    private boolean stopped;

    SecondTicker(Scheduler timing, IntConsumer onMissedSeconds, Listener listener) {
        this.timing = timing;
        this.onMissedSeconds = onMissedSeconds;
        this.listener = listener;
    }

    @FunctionalInterface
    interface Listener {
        /** @param whole this process ran all through it */
        void secondEnded(boolean whole);
    }

    void start() {
        due = timing.nowMillis() + SECOND_MILLIS;
        scheduleTick();
    }

    void stop() {
        stopped = true;
    }

    private void scheduleTick() {
        long next = Math.min(due, timing.nowMillis() + TICK_MILLIS);
        timing.schedule(Math.max(1, next - timing.nowMillis()), () -> tick(next));
    }

    private void tick(long expected) {
        if (stopped) {
            return;
        }
        maxDelayMillis = Math.max(maxDelayMillis, timing.nowMillis() - expected);
        if (timing.nowMillis() < due) {
            scheduleTick();
            return;
        }
        long missedSeconds = (timing.nowMillis() - due) / SECOND_MILLIS;
        due += SECOND_MILLIS * (missedSeconds + 1);
        boolean whole = maxDelayMillis < STALL_MILLIS;
        maxDelayMillis = 0;
        scheduleTick();
        if (missedSeconds > 0) {
            onMissedSeconds.accept((int) Math.min(missedSeconds, Integer.MAX_VALUE));
        }
        listener.secondEnded(whole);
    }
}
