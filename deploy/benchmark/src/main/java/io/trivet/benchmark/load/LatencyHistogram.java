package io.trivet.benchmark.load;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * How long operations took.
 *
 * @param weights of each time in microseconds; a part of an operation where only quantiles are known
 */
public record LatencyHistogram(NavigableMap<Long, Double> weights) {
    public static final LatencyHistogram EMPTY = new LatencyHistogram(new TreeMap<>());

    public static LatencyHistogram of(Collection<Long> micros) {
        NavigableMap<Long, Double> weights = new TreeMap<>();
        micros.forEach(each -> weights.merge(each, 1.0, Double::sum));
        return new LatencyHistogram(weights);
    }

    /**
     * That of so many operations.
     *
     * @param percentiles times in microseconds by percentile, from the first above 0 up to 100
     */
    public static LatencyHistogram ofPercentiles(NavigableMap<Double, Long> percentiles, long operations) {
        NavigableMap<Long, Double> weights = new TreeMap<>();
        double below = 0;
        for (Map.Entry<Double, Long> each : percentiles.entrySet()) {
            weights.merge(each.getValue(), (each.getKey() - below) / 100 * operations, Double::sum);
            below = each.getKey();
        }
        return new LatencyHistogram(weights);
    }

    public static LatencyHistogram merged(List<LatencyHistogram> all) {
        NavigableMap<Long, Double> weights = new TreeMap<>();
        all.forEach(one -> one.weights.forEach((micros, weight) -> weights.merge(micros, weight, Double::sum)));
        return new LatencyHistogram(weights);
    }

    /**
     * With what would have been measured if clients had not held back while they waited: who takes longer than usual
     * keeps its client from sending others. wrk reckons so, and what is set beside it has to do the same.
     *
     * @param meanIntervalMicros microseconds from one operation of a client to its next, on average
     */
    public LatencyHistogram corrected(long meanIntervalMicros) {
        NavigableMap<Long, Double> all = new TreeMap<>(weights);
        weights.tailMap(2 * meanIntervalMicros, true).forEach((micros, weight) -> {
            for (long missed = micros - meanIntervalMicros; missed > meanIntervalMicros; missed -= meanIntervalMicros) {
                all.merge(missed, weight, Double::sum);
            }
        });
        return new LatencyHistogram(all);
    }

    private double total() {
        return weights.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** In milliseconds: so many of a hundred operations took no longer. */
    public double percentileMillis(double percentile) {
        double remaining = total() * percentile / 100;
        for (Map.Entry<Long, Double> each : weights.entrySet()) {
            remaining -= each.getValue();
            // What adding up loses must not move a quantile to the next time.
            if (remaining <= 1e-6) {
                return each.getKey() / 1e3;
            }
        }
        return weights.isEmpty() ? 0 : weights.lastKey() / 1e3;
    }
}
