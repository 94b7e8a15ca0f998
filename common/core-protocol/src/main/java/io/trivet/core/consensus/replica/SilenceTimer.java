package io.trivet.core.consensus.replica;

import io.trivet.core.Scheduler;
import java.util.function.LongSupplier;

/**
 * Reports when another party has made no progress for too long.
 *
 * <p>It counts timer ticks instead of elapsed time. A node that is frozen or short of CPU sees fewer ticks. So it does
 * not blame others for its own delay, and reads their waiting responses first.
 */
final class SilenceTimer {
    private static final int TICKS = 5;

    private final Scheduler scheduler;
    private final LongSupplier limitMillis;
    private final LongSupplier progress;
    private final Runnable onSilence;
    private Scheduler.Cancellable timer = () -> {};
    private long lastProgress;
    private long silentMillis;

    /**
     * @param limitMillis may change during the wait
     * @param progress the silence starts again whenever this number changes
     */
    SilenceTimer(Scheduler scheduler, LongSupplier limitMillis, LongSupplier progress, Runnable onSilence) {
        this.scheduler = scheduler;
        this.limitMillis = limitMillis;
        this.progress = progress;
        this.onSilence = onSilence;
    }

    /** Calls back at most once for each start. */
    void start() {
        lastProgress = progress.getAsLong();
        silentMillis = 0;
        awaitTick();
    }

    void cancel() {
        timer.cancel();
    }

    private void awaitTick() {
        long tickMillis = Math.ceilDiv(limitMillis.getAsLong(), TICKS);
        timer = scheduler.schedule(tickMillis, () -> {
            silentMillis += tickMillis;
            if (progress.getAsLong() != lastProgress) {
                start();
            } else if (silentMillis >= limitMillis.getAsLong()) {
                onSilence.run();
            } else {
                awaitTick();
            }
        });
    }
}
