package io.trivet.worker.store;

import io.trivet.core.Scheduler;

/**
 * Notices that a connection gives no answer any more, as when the network between has swallowed it: nothing fails then.
 * It counts looks, not time: a process that was frozen looks once when it wakes, and finds its answers waiting.
 */
final class PostgresResponseTimeout {
    private static final long TICK_MILLIS = 1_000;

    private final Scheduler scheduler;
    private final int maxTicks;
    private final Runnable onTimeout;
    private int inFlight;
    private int ticks;
    private boolean timerSet;

    /** @param maxTicks looks in a row without an answer, while there is something to be answered */
    PostgresResponseTimeout(Scheduler scheduler, int maxTicks, Runnable onTimeout) {
        this.scheduler = scheduler;
        this.maxTicks = maxTicks;
        this.onTimeout = onTimeout;
    }

    void onSent() {
        inFlight++;
        scheduleTick();
    }

    void onResponse() {
        inFlight--;
        ticks = 0;
    }

    /** No more answers are awaited. */
    void cancel() {
        inFlight = 0;
    }

    private void scheduleTick() {
        if (!timerSet && inFlight > 0) {
            timerSet = true;
            scheduler.schedule(TICK_MILLIS, this::tick);
        }
    }

    private void tick() {
        timerSet = false;
        if (inFlight > 0 && ++ticks > maxTicks) {
            onTimeout.run();
        } else {
            scheduleTick();
        }
    }
}
