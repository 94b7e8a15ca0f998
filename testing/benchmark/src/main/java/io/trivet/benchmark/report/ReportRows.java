package io.trivet.benchmark.report;

import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import io.trivet.benchmark.system.RecoveryResult;
import io.trivet.benchmark.system.RecoveryResult.Interval;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the table rows of the text report. */
final class ReportRows {
    private ReportRows() {}

    /** The cells for one measurement. */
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
            Optional<Double> ratio = result.measurement().subject() == Subject.ETCD
                    ? Optional.empty()
                    : results.ratio(result, Subject.ETCD);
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

    /** The summary and the table of the recovery benchmark. The table starts with its header row. */
    record RecoveryRows(RecoveryResult recovery) {
        private static final List<String> HEADERS =
                List.of("", "seconds", "per s", "p50 ms", "p99 ms", "p99.9 ms", "errors", "lost c-s");

        String title() {
            return "One worker of %d lost permanently, with %,d rows; %s"
                    .formatted(
                            recovery.lostWorker().clusterSize(),
                            recovery.lostWorker().rows(),
                            recovery.lostWorker().data());
        }

        List<String> summary() {
            return List.of(
                    "maximum %,.0f per s with half gets and half puts; target rate: %,.0f"
                            .formatted(recovery.maxRate(), recovery.targetRate()),
                    "declared down after %.1f s"
                            .formatted(recovery.untilDown().sample().seconds()),
                    "fully replicated %.1f s later: %,d rows, %,.0f per s"
                            .formatted(
                                    recovery.seconds(), recovery.lostWorker().copiedRows(), recovery.rowsPerSecond()),
                    "lost c-s: client-seconds without a success");
        }

        Stream<List<String>> phases() {
            return Stream.of(
                    HEADERS,
                    row("before", recovery.before()),
                    row("until down", recovery.untilDown()),
                    row("recovering", recovery.recovering()));
        }

        private static List<String> row(String name, Interval interval) {
            return List.of(
                    name,
                    "%.1f".formatted(interval.sample().seconds()),
                    "%,.0f".formatted(interval.sample().rate()),
                    millis(interval, 50),
                    millis(interval, 99),
                    millis(interval, 99.9),
                    "%,d".formatted(interval.sample().errors()),
                    "%,d".formatted(interval.lostClientSeconds()));
        }

        private static String millis(Interval interval, double percentile) {
            return "%,.2f".formatted(interval.sample().latencies().percentileMillis(percentile));
        }
    }
}
