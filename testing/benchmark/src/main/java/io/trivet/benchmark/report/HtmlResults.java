package io.trivet.benchmark.report;

import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.report.ReportRows.MeasurementRow;
import io.trivet.benchmark.report.ReportRows.RecoveryRows;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the results as a self-contained HTML page. */
public record HtmlResults(BenchmarkResults results) {
    private static final String STYLE = """
            body { font-family: sans-serif; margin: 2em auto; max-width: 75em; color: #222 }
            table { border-collapse: collapse; font-size: 85%; margin: 1em 0 }
            td, th { padding: 0.2em 0.7em; text-align: right; border-bottom: 1px solid #ddd }
            td:first-child, th:first-child, td:last-child { text-align: left }
            """;

    public String html() {
        return """
                <!doctype html>
                <html lang="en"><head><meta charset="utf-8"><title>Trivet benchmark</title><style>
                %s</style></head><body>
                <h1>Trivet benchmark</h1>
                %s
                <h2>Operations per second</h2>
                %s
                <h2>Targets</h2>
                %s
                <h2>Measurements</h2>
                %s
                %s
                </body></html>
                """.formatted(STYLE, machine(), new Chart(results.all()).svg(), targets(), figures(), recovery());
    }

    private String machine() {
        return table(results.machine().entrySet().stream().map(each -> List.of(each.getKey(), each.getValue())));
    }

    private String targets() {
        return table(Stream.concat(
                Stream.of(List.of("", "target", "measured", "")),
                new PerformanceTargets(results)
                        .all().stream()
                                .map(target ->
                                        List.of(target.name(), target.wanted(), target.found(), target.verdict()))));
    }

    private String figures() {
        return table(Stream.concat(
                Stream.of(tableRow("", MeasurementRow.HEADERS, MeasurementRow.RESOURCE_HEADERS, "")),
                results.all().stream().map(this::figures)));
    }

    private String recovery() {
        return results.recovery()
                .map(RecoveryRows::new)
                .map(HtmlResults::recovery)
                .orElse("");
    }

    private static String recovery(RecoveryRows rows) {
        return "<h2>%s</h2>%n<p>%s.</p>%n%s%n%s"
                .formatted(
                        escaped(rows.title()),
                        escaped(String.join("; ", rows.summary())),
                        table(rows.phases()),
                        table(rows.timeline()));
    }

    private List<String> figures(MeasurementResult result) {
        MeasurementRow row = MeasurementRow.of(result, results);
        String name = "%s: %s: %s"
                .formatted(result.measurement().data(), result.measurement().title(), row.name());
        return tableRow(
                name,
                row.figures(),
                row.resources(),
                MeasurementRow.warning(result).orElse(""));
    }

    private static List<String> tableRow(String name, List<String> figures, List<String> resources, String warning) {
        return Stream.of(Stream.of(name), figures.stream(), resources.stream(), Stream.of(warning))
                .flatMap(part -> part)
                .toList();
    }

    private static String table(Stream<List<String>> rows) {
        return rows.map(row -> row.stream()
                        .map(text -> "<td>" + escaped(text) + "</td>")
                        .collect(Collectors.joining("", "<tr>", "</tr>\n")))
                .collect(Collectors.joining("", "<table>\n", "</table>"));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /** An SVG bar chart of operations per second. Bars of the same workload share a scale. */
    private record Chart(List<MeasurementResult> results) {
        private static final int LABEL_WIDTH = 110;
        private static final int MAX_BAR_WIDTH = 460;
        private static final int WIDTH = LABEL_WIDTH + MAX_BAR_WIDTH + 90;
        private static final int BAR_HEIGHT = 16;
        private static final int TITLE_HEIGHT = 26;
        private static final Map<Subject, String> COLOURS = Map.of(
                Subject.TRIVET,
                "#2f6f4f",
                Subject.TRIVET_TLS,
                "#1b4332",
                Subject.TRIVET_HTTP,
                "#9cc5a1",
                Subject.TRIVET_CLIENT,
                "#49a078",
                Subject.ETCD,
                "#7aa6c2",
                Subject.ETCD_GRPC,
                "#41729f",
                Subject.POSTGRES,
                "#b08968",
                Subject.ROUTE,
                "#999999");

        String svg() {
            StringBuilder bars = new StringBuilder();
            int y = 0;
            String title = "";
            for (MeasurementResult result : results) {
                String next = result.measurement().data() + ": "
                        + result.measurement().title();
                if (!next.equals(title)) {
                    title = next;
                    y += TITLE_HEIGHT;
                    bars.append("<text x='0' y='%d' font-weight='bold'>%s</text>%n".formatted(y - 6, title));
                }
                bars.append(bar(result, y));
                y += BAR_HEIGHT + 2;
            }
            return ("<svg viewBox='0 0 %1$d %2$d' width='%1$d' height='%2$d' font-size='12' font-family='sans-serif'>%n"
                            + "%3$s</svg>%n")
                    .formatted(WIDTH, y + 4, bars);
        }

        private String bar(MeasurementResult result, int y) {
            double maxRate = maxRate(result.measurement().workload());
            int length = (int) Math.max(1, maxRate == 0 ? 0 : result.rate() / maxRate * MAX_BAR_WIDTH);
            Subject subject = result.measurement().subject();
            return """
                    <text x='0' y='%1$d'>%2$s</text><rect x='%3$d' y='%4$d' width='%5$d' height='%6$d' fill='%7$s'/>\
                    <text x='%8$d' y='%1$d'>%9$,.0f</text>
                    """.formatted(
                            y + BAR_HEIGHT - 4,
                            subject.title(),
                            LABEL_WIDTH,
                            y,
                            length,
                            BAR_HEIGHT,
                            COLOURS.get(subject),
                            LABEL_WIDTH + length + 5,
                            result.rate());
        }

        private double maxRate(Workload workload) {
            return results.stream()
                    .filter(result -> result.measurement().workload() == workload)
                    .mapToDouble(MeasurementResult::rate)
                    .max()
                    .orElse(0);
        }
    }
}
