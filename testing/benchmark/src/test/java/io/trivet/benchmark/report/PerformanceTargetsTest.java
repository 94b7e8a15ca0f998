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
import io.trivet.benchmark.report.PerformanceTargets.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PerformanceTargetsTest {
    private static MeasurementResult result(Workload workload, int connections, Subject subject, long... rates) {
        return new MeasurementResult(
                new Measurement(workload, workload.isBulk() ? DataSet.BULK : DataSet.DEFAULT, connections, subject),
                LongStream.of(rates)
                        .mapToObj(rate ->
                                new LoadSample(rate, 0, 1, LatencyHistogram.of(List.of(1_000_000 / rate)), List.of()))
                        .map(sample -> new RoundResult(sample, Map.of(), 100, Map.of(), 30))
                        .toList());
    }

    private static Target target(String name, MeasurementResult... results) {
        return new PerformanceTargets(new BenchmarkResults(Map.of(), Map.of(), List.of(results), Optional.empty()))
                .all().stream()
                        .filter(each -> each.name().startsWith(name))
                        .findFirst()
                        .orElseThrow();
    }

    @Test
    void comparesRatesWithEtcd() {
        Target target = target(
                "PUT, 64 connections: throughput",
                result(Workload.PUT, 64, Subject.TRIVET, 100, 900, 300),
                result(Workload.PUT, 64, Subject.ETCD, 100, 100, 120));
        assertEquals("3.00", target.found());
        assertEquals("met", target.verdict());
    }

    @Test
    void computesTheFiguresForStartTlsAndBulkWork() {
        MeasurementResult[] results = {
            result(Workload.COLD_PUT, 64, Subject.TRIVET, 50),
            result(Workload.WARM_PUT, 64, Subject.TRIVET, 200),
            result(Workload.PUT, 64, Subject.TRIVET, 100),
            result(Workload.PUT, 64, Subject.TRIVET_TLS, 90),
            result(Workload.LIST, 1, Subject.TRIVET, 25_000)
        };
        assertEquals("0.25", target("PUT in the first", results).found());
        assertEquals("0.90", target("PUT, 64 connections, TLS", results).found());
        assertEquals("4.00 s", target("list of", results).found());
    }

    @Test
    void missingComparisonCountsAsNotMeasured() {
        assertEquals(
                "not measured",
                target("GET, 64", result(Workload.GET, 64, Subject.TRIVET, 100)).verdict());
    }

    @Test
    void higherLatencyThanEtcdMissesTheTarget() {
        Target target = target(
                "PUT, 1 connection:",
                result(Workload.PUT, 1, Subject.TRIVET, 100),
                result(Workload.PUT, 1, Subject.ETCD, 200));
        assertEquals("2.00", target.found());
        assertEquals("NOT MET", target.verdict());
    }

    @Test
    void theReportsShowEachResult() {
        BenchmarkResults results = new BenchmarkResults(
                Map.of(), Map.of(), List.of(result(Workload.PUT, 64, Subject.TRIVET, 1_234)), Optional.empty());
        assertTrue(new TextResults(results).text().contains("1,234"));
        assertEquals(
                1_234,
                new JsonResults(results)
                        .json()
                        .getJsonArray("cells")
                        .getJsonObject(0)
                        .getDouble("rate"));
    }

    @Test
    void computesMedians() {
        assertEquals(0, BenchmarkResults.median());
        assertEquals(2, BenchmarkResults.median(3, 1, 2));
        assertEquals(2.5, BenchmarkResults.median(1, 4, 3, 2));
    }
}
