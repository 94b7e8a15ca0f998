package io.trivet.http.endpoint;

import io.trivet.core.planning.RebalanceProgress;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Estimates the speed and remaining time of a rebalance from the last minute. Only completed moves count, so newly
 * planned moves do not lower the rate. This class is thread-safe.
 */
public final class RebalanceEstimator {
    /** Call {@link #sample} at this interval. */
    public static final long INTERVAL_MILLIS = 2_000;

    private static final int MAX_SAMPLES = 31;
    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier nanos;
    private final Deque<Sample> samples = new ArrayDeque<>();

    /**
     * @param nanos a monotonic clock
     */
    public RebalanceEstimator(LongSupplier nanos) {
        this.nanos = nanos;
    }

    private record Sample(long at, int left, long done) {}

    /** Records how many partitions still have to move. */
    public synchronized void sample(int left) {
        if (left == 0) {
            // The speed of a finished rebalance says nothing about the next one.
            samples.clear();
        }
        long done = samples.isEmpty()
                ? 0
                : samples.getLast().done() + Math.max(0, samples.getLast().left() - left);
        samples.addLast(new Sample(nanos.getAsLong(), left, done));
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
    }

    JsonObject toJson(RebalanceProgress progress) {
        JsonObject json = new JsonObject()
                .put("moving", progress.moving())
                .put("waiting", progress.waiting())
                .put("under_replicated", progress.underReplicated())
                .put("unavailable", progress.unavailable())
                .put("done_per_second", Math.round(donePerSecond() * 100) / 100.0);
        secondsLeft(progress.remaining()).ifPresent(seconds -> json.put("seconds_left", seconds));
        return json;
    }

    synchronized double donePerSecond() {
        if (samples.size() < 2) {
            return 0;
        }
        Sample first = samples.getFirst();
        Sample last = samples.getLast();
        double seconds = (last.at() - first.at()) / NANOS_PER_SECOND;
        return seconds > 0 ? (last.done() - first.done()) / seconds : 0;
    }

    /** Returns empty if there is no rate to estimate from. */
    OptionalLong secondsLeft(int left) {
        if (left == 0) {
            return OptionalLong.of(0);
        }
        double rate = donePerSecond();
        return rate > 0 ? OptionalLong.of((long) Math.ceil(left / rate)) : OptionalLong.empty();
    }
}
