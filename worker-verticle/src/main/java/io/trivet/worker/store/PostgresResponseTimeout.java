package io.trivet.worker.store;

import io.trivet.core.Scheduler;

/**
 * Gives up on a PostgreSQL connection that stops responding without an error, as when the network drops packets.
 *
 * <p>It counts timer ticks instead of elapsed time. A frozen process sees only one tick when it resumes, and can still
 * read the waiting responses.
 */
final class PostgresResponseTimeout {
    private static final long TICK_MILLIS = 1_000;

    private final Scheduler scheduler;
    private final int maxTicks;
    private final Runnable onTimeout;
    private int inFlight;
    private int ticks;
    private boolean timerSet;

    /**
     * @param maxTicks the number of consecutive ticks for which a response may be outstanding
     */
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
