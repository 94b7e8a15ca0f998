package io.trivet.benchmark.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.load.LatencyHistogram;
import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.system.RecoveryResult;
import io.trivet.benchmark.system.RecoveryResult.Interval;
import io.trivet.benchmark.system.RecoveryResult.LostWorker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryTargetsTest {
    private static Interval interval(double seconds, long micros, long lost) {
        return new Interval(new LoadSample(1, 0, seconds, LatencyHistogram.of(List.of(micros)), List.of()), lost);
    }

    private static BenchmarkResults results(long lostRows, Interval untilDown, Interval recovering) {
        RecoveryResult recovery = new RecoveryResult(
                new LostWorker(new DataSet(135_000, 100), "w2", 4, lostRows, lostRows),
                4_000,
                2_000,
                interval(5, 1_000, 0),
                untilDown,
                recovering,
                List.of());
        return new BenchmarkResults(Map.of(), Map.of(), List.of(), Optional.of(recovery));
    }

    private static String verdict(BenchmarkResults results, String name) {
        return new PerformanceTargets(results)
                .all().stream()
                        .filter(target -> target.name().startsWith(name))
                        .findFirst()
                        .orElseThrow()
                        .verdict();
    }

    @Test
    void checksRecoveryTimeLatencyAndAvailability() {
        BenchmarkResults good = results(101_000, interval(6, 1_000, 0), interval(10, 100_000, 0));
        assertEquals("met", verdict(good, "100,000 rows"));
        assertEquals("met", verdict(good, "during the recovery"));
        assertEquals("met", verdict(good, "client-seconds"));
        BenchmarkResults bad = results(101_000, interval(6, 1_000, 1), interval(10.1, 100_100, 0));
        assertEquals("NOT MET", verdict(bad, "100,000 rows"));
        assertEquals("NOT MET", verdict(bad, "during the recovery"));
        assertEquals("NOT MET", verdict(bad, "client-seconds"));
    }

    @Test
    void tooFewRowsCountAsNotMeasured() {
        BenchmarkResults few = results(9_000, interval(6, 1_000, 0), interval(1, 1_000, 0));
        assertEquals("not measured", verdict(few, "100,000 rows"));
    }

    @Test
    void allReportsIncludeTheRecovery() {
        BenchmarkResults results = results(101_000, interval(6, 1_000, 0), interval(8, 2_000, 0));
        assertTrue(
                new TextResults(results).text().contains("fully replicated 8.0 s later: 101,000 rows, 12,625 per s"));
        assertEquals(
                12_625, new JsonResults(results).json().getJsonObject("heal").getDouble("rows_per_second"));
    }
}
