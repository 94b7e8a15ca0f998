package io.trivet.distribution;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns the metrics of running nodes into the table of docs/reference/metrics.md. */
final class MetricsTable {
    private static final Pattern METRIC =
            Pattern.compile("# HELP (?<name>trivet_\\w+) (?<help>.*)\\n# TYPE \\w+ (?<type>\\w+)\\n(?<sample>.*)");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

    private MetricsTable() {}

    static String markdown(String controller, String worker) {
        Map<String, String> rows = new TreeMap<>();
        Matcher metric = METRIC.matcher(controller + worker);
        while (metric.find()) {
            String name = metric.group("name");
            String header = "# HELP " + name + " ";
            String nodes = !controller.contains(header) ? "workers" : worker.contains(header) ? "all" : "controllers";
            rows.put(
                    name,
                    "| `%s` | %s | %s | %s | %s |\n"
                            .formatted(
                                    name,
                                    metric.group("type"),
                                    labels(metric.group("sample")),
                                    nodes,
                                    metric.group("help")));
        }
        return "| Metric | Type | Labels | Nodes | Description |\n|---|---|---|---|---|\n"
                + String.join("", rows.values());
    }

    private static String labels(String sample) {
        return LABEL.matcher(sample)
                .results()
                .map(label -> label.group(1))
                .filter(label -> !label.equals("node") && !label.equals("le"))
                .collect(Collectors.joining(", "));
    }
}
