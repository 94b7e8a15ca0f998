package io.trivet.repository;

import static io.trivet.fixture.TestRun.ROOT;
import static io.trivet.repository.RepositoryFiles.findAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks that the alerts, their runbook, their tests and the metrics belong together. */
final class AlertRulesTest {
    private static final Path RULES = ROOT.resolve("deploy/monitoring/alerts.yaml");
    private static final Path RUNBOOK = ROOT.resolve("docs/how-to/monitor.md");
    private static final String ALERT = "- alert: (\\w+)";
    private static final String METRIC = "\\b(trivet_\\w+)";

    private static Set<String> distinct(Path file, String regex) throws IOException {
        Set<String> found = new TreeSet<>(findAll(file, regex));
        assertFalse(found.isEmpty(), file + " has nothing like " + regex);
        return found;
    }

    @Test
    void everyAlertLinksToItsRunbookEntry() throws IOException {
        assertEquals(distinct(RULES, ALERT), distinct(RUNBOOK, "^### (Trivet\\w+)"));
        List<String> links = findAll(RULES, ALERT).stream()
                .map(alert -> "docs/how-to/monitor.md#" + alert.toLowerCase(Locale.ROOT))
                .toList();
        assertEquals(links, findAll(RULES, " runbook: (.+)"));
    }

    @Test
    void everyAlertFiresInATest() throws IOException {
        Path tests = RULES.resolveSibling("alerts-test.yaml");
        assertEquals(distinct(RULES, ALERT), distinct(tests, "alertname(?:=\"|: )(\\w+)"));
    }

    /** Other tests compare the reference page with running nodes. */
    @Test
    void alertsTheRunbookAndTheDashboardUseOnlyMetricsOfTheReference() throws IOException {
        Set<String> unknown = distinct(RULES, METRIC);
        unknown.addAll(distinct(RUNBOOK, METRIC));
        unknown.addAll(distinct(RULES.resolveSibling("dashboards/trivet.json"), METRIC));
        for (String known : distinct(ROOT.resolve("docs/reference/metrics.md"), METRIC)) {
            unknown.remove(known);
            unknown.remove(known + "_count");
            unknown.remove(known + "_bucket");
        }
        assertEquals(Set.of(), unknown);
    }
}
