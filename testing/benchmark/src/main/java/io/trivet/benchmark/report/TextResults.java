package io.trivet.benchmark.report;

import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the results as text tables for the terminal. */
public record TextResults(BenchmarkResults results) {
    private static final String FACT = "%-14s %s%n";

    public String text() {
        return Stream.of(machine(), figures(), resources())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private String machine() {
        StringBuilder text = new StringBuilder();
        results.machine().forEach((name, value) -> text.append(FACT.formatted(name, value)));
        return text.toString();
    }

    private String figures() {
        return lines(line("", MeasurementRow.HEADERS), result -> {
            MeasurementRow row = MeasurementRow.of(result);
            return line(row.name(), row.figures())
                    + ratiosToOthers(result)
                    + MeasurementRow.warning(result).map("%n    %s"::formatted).orElse("");
        });
    }

    private String ratiosToOthers(MeasurementResult result) {
        if (Subject.OF_OTHERS.contains(result.measurement().subject())) {
            return "";
        }
        return Subject.OF_OTHERS.stream()
                .flatMap(subject -> results.counterpart(result, subject).stream())
                .map(other -> "\n    divided by " + MeasurementRow.ratios(result, other))
                .collect(Collectors.joining());
    }

    private static String line(String name, List<String> figures) {
        return figures.stream().map(" %9s"::formatted).collect(Collectors.joining("", "  %-12s".formatted(name), ""));
    }

    private String resources() {
        return lines(String.join("; ", MeasurementRow.RESOURCE_HEADERS), result -> {
            MeasurementRow row = MeasurementRow.of(result);
            return "  %-12s %s".formatted(row.name(), String.join("; ", row.resources()));
        });
    }

    /** Formats one line for each result, under headings for the data set and the workload. */
    private String lines(String headers, Function<MeasurementResult, String> line) {
        StringBuilder text = new StringBuilder();
        Optional<DataSet> data = Optional.empty();
        String title = "";
        for (MeasurementResult result : results.all()) {
            if (!data.equals(Optional.of(result.measurement().data()))) {
                text.append("%s%s%n%s%n"
                        .formatted(
                                data.isEmpty() ? "" : "\n", result.measurement().data(), headers));
                data = Optional.of(result.measurement().data());
                title = "";
            }
            if (!title.equals(result.measurement().title())) {
                title = result.measurement().title();
                text.append(title).append('\n');
            }
            text.append(line.apply(result)).append('\n');
        }
        return text.toString();
    }
}
