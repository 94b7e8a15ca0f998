package io.trivet.benchmark.load;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A distribution of latencies.
 *
 * @param weights the number of operations for each latency in microseconds; fractional if derived from percentiles
 */
public record LatencyHistogram(NavigableMap<Long, Double> weights) {
    public static LatencyHistogram of(Collection<Long> micros) {
        NavigableMap<Long, Double> weights = new TreeMap<>();
        micros.forEach(each -> weights.merge(each, 1.0, Double::sum));
        return new LatencyHistogram(weights);
    }

    /**
     * @param percentiles the latency in microseconds at each percentile, from above 0 up to 100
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
     * Corrects for coordinated omission: adds the operations that a client could not send while it waited for a slow
     * response. The same correction is built into wrk, so other loads need it to be comparable.
     *
     * @param meanIntervalMicros the mean time between two operations of one client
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

    public double percentileMillis(double percentile) {
        double remaining = total() * percentile / 100;
        for (Map.Entry<Long, Double> each : weights.entrySet()) {
            remaining -= each.getValue();
            // The tolerance keeps rounding errors from selecting the next latency.
            if (remaining <= 1e-6) {
                return each.getKey() / 1e3;
            }
        }
        return weights.isEmpty() ? 0 : weights.lastKey() / 1e3;
    }
}
