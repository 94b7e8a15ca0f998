package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LatencyHistogramTest {
    private static LatencyHistogram upTo(long maxMillis) {
        return LatencyHistogram.of(LongStream.rangeClosed(1, maxMillis)
                .map(millis -> millis * 1_000)
                .boxed()
                .toList());
    }

    @Test
    void percentilesUseTheNearestRank() {
        assertEquals(50, upTo(100).percentileMillis(50));
        assertEquals(99, upTo(100).percentileMillis(99));
        assertEquals(100, upTo(100).percentileMillis(99.9));
    }

    @Test
    void emptyHistogramReportsZero() {
        assertEquals(0, LatencyHistogram.of(List.of()).percentileMillis(50));
    }

    @Test
    void mergingWeightsByOperationCount() {
        LatencyHistogram fast = LatencyHistogram.ofPercentiles(new TreeMap<>(Map.of(100.0, 1_000L)), 900);
        LatencyHistogram slow = LatencyHistogram.ofPercentiles(new TreeMap<>(Map.of(100.0, 5_000L)), 100);
        LatencyHistogram both = LatencyHistogram.merged(List.of(fast, slow));
        assertEquals(1, both.percentileMillis(90));
        assertEquals(5, both.percentileMillis(90.1));
    }

    @Test
    void mergingPreservesPercentiles() {
        TreeMap<Double, Long> percentiles = new TreeMap<>();
        for (int i = 1; i <= 1_000; i++) {
            percentiles.put(i / 10.0, i * 10L);
        }
        LatencyHistogram half = LatencyHistogram.ofPercentiles(percentiles, 12_345);
        LatencyHistogram whole = LatencyHistogram.merged(List.of(half, half, half));
        assertEquals(5, whole.percentileMillis(50));
        assertEquals(9.9, whole.percentileMillis(99));
        assertEquals(9.99, whole.percentileMillis(99.9));
    }

    @Test
    void correctsForCoordinatedOmission() {
        LatencyHistogram corrected = LatencyHistogram.of(List.of(10L, 10L, 50L)).corrected(10);
        assertEquals(new TreeMap<>(Map.of(10L, 2.0, 20L, 1.0, 30L, 1.0, 40L, 1.0, 50L, 1.0)), corrected.weights());
    }
}
