package io.trivet.benchmark.report;

import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The cells of the text report for one measurement. */
record MeasurementRow(String name, List<String> figures, List<String> resources) {
    static final List<String> HEADERS =
            List.of("per s", "slowest", "fastest", "p50 ms", "p99 ms", "p99.9 ms", "/ etcd", "WAL B");

    static final List<String> RESOURCE_HEADERS = List.of("CPU, \u00b5s per operation", "memory, MB");

    static MeasurementRow of(MeasurementResult result, BenchmarkResults results) {
        return new MeasurementRow(
                result.measurement().subject().title(),
                List.of(
                        "%,.0f".formatted(result.rate()),
                        "%,.0f".formatted(result.minRate()),
                        "%,.0f".formatted(result.maxRate()),
                        millis(result.percentileMillis(50)),
                        millis(result.percentileMillis(99)),
                        millis(result.percentileMillis(99.9)),
                        ratioToEtcd(result, results),
                        walBytes(result)),
                List.of(formatByKind(result.cpuMicrosPerOperation()), formatByKind(result.peakMemoryMegabytes())));
    }

    private static String millis(double millis) {
        return "%,.2f".formatted(millis);
    }

    private static String ratioToEtcd(MeasurementResult result, BenchmarkResults results) {
        Optional<Double> ratio =
                result.measurement().subject() == Subject.ETCD ? Optional.empty() : results.ratio(result, Subject.ETCD);
        return ratio.map("%.2f"::formatted).orElse("");
    }

    private static String walBytes(MeasurementResult result) {
        Workload workload = result.measurement().workload();
        return result.walBytesPerOperation() > 0 && workload.readPercent() == 0
                ? "%,.0f".formatted(result.walBytesPerOperation())
                : "";
    }

    private static String formatByKind(Map<ProcessKind, Double> byKind) {
        return byKind.entrySet().stream()
                .map(each -> each.getKey().title() + " %,.0f".formatted(each.getValue()))
                .collect(Collectors.joining(", "));
    }

    static Optional<String> warning(MeasurementResult result) {
        return result.errors() == 0
                ? Optional.empty()
                : Optional.of("%,d ERRORS and %,d successful operations: %s"
                        .formatted(result.errors(), result.operations(), String.join(", ", result.remarks())));
    }
}
