package io.trivet.doctor;

import io.trivet.api.ClusterVerdict;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The result of one check.
 *
 * @param findings the most severe comes first
 */
record CheckResult(String name, Status status, String summary, List<Finding> findings) {
    private static final int MAX_LISTED = 10;

    /** Ordered by severity. A problem endangers data or availability now, and a warning does not. */
    enum Status {
        SKIPPED,
        OK,
        WARNING,
        PROBLEM;

        static Status of(ClusterVerdict.Finding judged) {
            return judged.needsOperator() ? PROBLEM : WARNING;
        }

        String json() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Says what is wrong, why that matters, and what to do. */
    record Finding(Status status, String what, String why, String fix) {
        JsonObject toJson() {
            return JsonObject.of("status", status.json(), "what", what, "why", why, "fix", fix);
        }
    }

    /** @param ifHealthy the summary if there are no findings */
    static CheckResult of(String name, String ifHealthy, List<Finding> findings) {
        List<Finding> sorted = findings.stream()
                .sorted(Comparator.comparing(Finding::status).reversed())
                .toList();
        return sorted.isEmpty()
                ? new CheckResult(name, Status.OK, ifHealthy, sorted)
                : new CheckResult(name, sorted.get(0).status(), sorted.get(0).what(), sorted);
    }

    static CheckResult skipped(String name, String reason) {
        return new CheckResult(name, Status.SKIPPED, reason, List.of());
    }

    JsonObject toJson() {
        JsonArray all = new JsonArray(findings.stream().map(Finding::toJson).toList());
        return JsonObject.of("name", name, "status", status.json(), "summary", summary, "findings", all);
    }

    /** Keeps a message short in a large cluster. */
    static String list(Collection<String> items) {
        String listed = items.stream().limit(MAX_LISTED).collect(Collectors.joining(", "));
        return items.size() > MAX_LISTED ? listed + " and " + (items.size() - MAX_LISTED) + " more" : listed;
    }
}
