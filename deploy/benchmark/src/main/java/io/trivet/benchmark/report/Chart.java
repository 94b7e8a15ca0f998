package io.trivet.benchmark.report;

import io.trivet.benchmark.plan.Subject;
import io.trivet.benchmark.plan.Workload;
import java.util.List;
import java.util.Map;

/** Bars of operations per second, as SVG. Those of one kind of work have one scale. */
record Chart(List<MeasurementResult> results) {
    private static final int LABEL_WIDTH = 110;
    private static final int MAX_BAR_WIDTH = 460;
    private static final int WIDTH = LABEL_WIDTH + MAX_BAR_WIDTH + 90;
    private static final int BAR_HEIGHT = 16;
    private static final int TITLE_HEIGHT = 26;
    private static final Map<Subject, String> COLOURS = Map.of(
            Subject.TRIVET, "#2f6f4f",
            Subject.ETCD, "#7aa6c2",
            Subject.ETCD_GRPC, "#41729f",
            Subject.POSTGRES, "#b08968",
            Subject.ROUTE, "#999999");

    String svg() {
        StringBuilder bars = new StringBuilder();
        int y = 0;
        String title = "";
        for (MeasurementResult result : results) {
            String next =
                    result.measurement().data() + ": " + result.measurement().title();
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
