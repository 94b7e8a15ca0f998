package io.trivet.benchmark.report;

import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The cells of the text report for one measurement. */
record MeasurementRow(String name, List<String> figures, List<String> resources) {
    static final List<String> HEADERS =
            List.of("per s", "slowest", "fastest", "p50 ms", "p99 ms", "p99.9 ms", "written B");

    static final List<String> RESOURCE_HEADERS =
            List.of("CPU, \u00b5s per operation", "memory of all nodes, MB", "their disks");

    static MeasurementRow of(MeasurementResult result) {
        return new MeasurementRow(
                result.measurement().subject().title(),
                List.of(
                        "%,.0f".formatted(result.rate()),
                        "%,.0f".formatted(result.rates().getMin()),
                        "%,.0f".formatted(result.rates().getMax()),
                        millis(result.percentileMillis(50)),
                        millis(result.percentileMillis(99)),
                        millis(result.percentileMillis(99.9)),
                        "%,d".formatted(result.writtenBytesPerOperation())),
                List.of(
                        formatByKind(result.cpuMicrosPerOperation()),
                        formatByKind(result.peakMemoryMegabytes()),
                        result.rounds().getLast().disk().toString()));
    }

    private static String millis(double millis) {
        return "%,.2f".formatted(millis);
    }

    /** Returns the rate, the median and the 99th percentile, each divided by that of the other result. */
    static String ratios(MeasurementResult result, MeasurementResult other) {
        return "%s: rate %.2f, p50 %.2f, p99 %.2f"
                .formatted(
                        other.measurement().subject().title(),
                        result.rate() / other.rate(),
                        result.percentileMillis(50) / other.percentileMillis(50),
                        result.percentileMillis(99) / other.percentileMillis(99));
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
