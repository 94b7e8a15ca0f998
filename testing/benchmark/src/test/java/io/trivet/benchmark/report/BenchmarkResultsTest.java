package io.trivet.benchmark.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.load.LatencyHistogram;
import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.report.BenchmarkResults.RoundResult;
import io.trivet.benchmark.system.DiskUsage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BenchmarkResultsTest {
    private static LoadSample sample(long operations, double seconds, String... errors) {
        return new LoadSample(
                operations,
                errors.length,
                seconds,
                LatencyHistogram.of(List.of(1_230_000 / operations)),
                List.of(errors));
    }

    private static MeasurementResult hot(Subject subject, LoadSample... rounds) {
        return new MeasurementResult(
                new Measurement(Workload.HOT, DataSet.DEFAULT, 64, subject),
                Stream.of(rounds)
                        .map(sample -> new RoundResult(sample, Map.of(), 100, Map.of(), DiskUsage.NONE, 0))
                        .toList());
    }

    private static BenchmarkResults results(MeasurementResult... all) {
        return new BenchmarkResults(Map.of(), List.of(all));
    }

    private static void assertReports(String expected, BenchmarkResults results) {
        String text = new TextResults(results).text();
        assertTrue(text.contains(expected), text);
    }

    @Test
    void reportsEachRateAndItsRatioToEtcd() {
        BenchmarkResults results = results(
                hot(Subject.TRIVET, sample(1_230, 1)),
                hot(Subject.ETCD, sample(100, 1)),
                hot(Subject.ETCD_GRPC, sample(615, 1)));
        assertReports("1,230", results);
        assertReports("etcd, JSON: rate 12.30", results);
        assertReports("etcd, gRPC: rate 2.00, p50 0.50, p99 0.50", results);
        JsonObject first = new JsonResults(results).json().getJsonArray("cells").getJsonObject(0);
        assertEquals(1_230, first.getDouble("rate"));
    }

    @Test
    void aLostIncrementInOneRoundIsReportedAsAnError() {
        BenchmarkResults results =
                results(hot(Subject.TRIVET, sample(10, 1), sample(10, 1, "1 increments LOST"), sample(10, 1)));
        assertReports("1 ERRORS and 30 successful operations: 1 increments LOST", results);
        assertEquals(1, results.errors());
    }

    @Test
    void computesMedians() {
        assertEquals(0, BenchmarkResults.median());
        assertEquals(2, BenchmarkResults.median(3, 1, 2));
        assertEquals(2.5, BenchmarkResults.median(1, 4, 3, 2));
    }
}
