package io.trivet.system.monitoring;

import io.trivet.system.cluster.HostShell;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs promtool on the files of deploy/monitoring. */
class AlertRulesIT {
    private static final HostShell SHELL = new HostShell(Map.of(), Duration.ofMinutes(2));

    @BeforeAll
    static void needsPromtool() {
        PrometheusServer.assumeInstalled("promtool");
    }

    private static String file(String name) {
        return PrometheusServer.FILES.resolve(name).toString();
    }

    @Test
    void theConfigurationOfComposeIsValid() {
        SHELL.run("promtool", "check", "config", file("prometheus.yaml"));
    }

    @Test
    void eachAlertFiresOnlyWhenItShould() {
        SHELL.run("promtool", "test", "rules", file("alerts-test.yaml"));
    }
}
