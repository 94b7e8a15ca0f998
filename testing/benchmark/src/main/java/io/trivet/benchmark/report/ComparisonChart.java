package io.trivet.benchmark.report;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/** Draws the rates as an SVG bar chart. Each workload has its own scale, because their rates differ a hundredfold. */
public record ComparisonChart(BenchmarkResults results) {
    private static final int WIDTH = 720;
    private static final int MARGIN = 16;
    private static final int ROW_HEIGHT = 20;
    private static final int BAR_START = 110;
    private static final int LONGEST_BAR = 480;

    private static final String DOCUMENT = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$d %2$d" width="%1$d" height="%2$d" \
            font-family="system-ui, sans-serif" font-size="13" fill="#1f2933">
            <rect width="100%%" height="100%%" fill="white"/>
            <text x="%3$d" y="24">Operations per second, as the median of the rounds. Longer is better.</text>
            %4$s</svg>
            """;
    private static final String HEADING = """
            <text x="%d" y="%d"><tspan font-weight="600">%s</tspan>; %s</text>
            """;
    private static final String BAR = """
            <g transform="translate(%d %d)"><text x="-8" text-anchor="end">%s</text>\
            <rect y="-12" width="%d" height="15" rx="2" fill="%s"/><text x="%d">%,.0f%s</text></g>
            """;

    public String svg() {
        StringBuilder body = new StringBuilder();
        int y = 2 * ROW_HEIGHT;
        for (List<MeasurementResult> group : groups()) {
            y += MARGIN;
            body.append(heading(group.get(0), y));
            double fastest =
                    group.stream().mapToDouble(MeasurementResult::rate).max().orElseThrow();
            for (MeasurementResult result : group) {
                y += ROW_HEIGHT;
                body.append(bar(result, fastest, y));
            }
            y += MARGIN;
        }
        return String.format(Locale.ROOT, DOCUMENT, WIDTH, y, MARGIN, body);
    }

    /** The results in a group differ only in their subject. */
    private Collection<List<MeasurementResult>> groups() {
        return results.all().stream()
                .collect(groupingBy(
                        result -> result.measurement().withSubject(Subject.TRIVET), LinkedHashMap::new, toList()))
                .values();
    }

    private static String heading(MeasurementResult result, int y) {
        return String.format(
                Locale.ROOT,
                HEADING,
                MARGIN,
                y,
                result.measurement().title(),
                result.measurement().data());
    }

    private static String bar(MeasurementResult result, double fastest, int y) {
        Subject subject = result.measurement().subject();
        long length = Math.round(LONGEST_BAR * result.rate() / fastest);
        String colour = Subject.OF_OTHERS.contains(subject) ? "#a3abb6" : "#2f5d94";
        String warning = result.errors() == 0 ? "" : ", with errors";
        return String.format(
                Locale.ROOT, BAR, BAR_START, y, subject.title(), length, colour, length + 6, result.rate(), warning);
    }
}
