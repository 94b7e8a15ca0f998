package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.cli.admin.StatusCommands;
import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.WithTrivet;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test kit turns off {@code fsync}, so its cluster always has that problem. It has no zones. */
@WithTrivet(workers = 3, controllers = 1)
@Timeout(120)
class CliDoctorIT {
    private final TrivetCluster cluster;

    CliDoctorIT(TrivetCluster cluster) {
        this.cluster = cluster;
    }

    private String doctor(String options) {
        CliRun run = CliRun.of(cluster.url("w1"), "", new byte[0], "doctor --load-balancer --timeout 30s" + options);
        return new String(run.exits(8).bytes(), StandardCharsets.UTF_8);
    }

    private void awaitProblems(String... checks) {
        Waits.within(Duration.ofMinutes(1))
                .untilAsserted(() -> assertEquals(
                        List.of(checks),
                        StatusCommands.objects(new JsonObject(doctor(" -o json")), "checks")
                                .filter(check -> check.getString("status").matches("problem|skipped"))
                                .map(check -> check.getString("name"))
                                // The result for the disks depends on the machine.
                                .filter(name -> !name.equals("disks"))
                                .toList()));
    }

    @Test
    void doctorReportAndStatusFindAPausedWorker() {
        awaitProblems("backups", "zones", "postgres-settings");

        cluster.pause("w3");
        awaitProblems("nodes", "partitions", "backups", "zones", "postgres-settings");
        Waits.within(Duration.ofMinutes(1)).untilAsserted(() -> {
            String text = doctor("");
            assertTrue(text.matches("(?s)PROBLEM +nodes +w3 .*Why: .*Fix: Check that w3 runs.*"), text);
            assertTrue(text.contains("Replicas are missing for 16 of 16 partitions."), text);
        });
        reportsAllNodesThatAnswer();
        topShowsTheRequestsOfAnotherNode();
        statusNamesTheNodesThatDoNotServe();
    }

    private CliRun trivet(String line) {
        return CliRun.of(cluster.url("w1"), "", new byte[0], line);
    }

    private void reportsAllNodesThatAnswer() {
        Waits.within(Duration.ofMinutes(1)).untilAsserted(() -> {
            JsonObject report = trivet("report --timeout 3s").json();
            assertEquals(Set.of("c1", "w1", "w2"), report.getJsonObject("nodes").fieldNames());
            assertEquals(1, report.getJsonObject("missing").size());
            assertEquals("problem", report.getJsonObject("diagnosis").getString("status"));
            JsonObject w2 = report.getJsonObject("nodes").getJsonObject("w2");
            assertEquals("(hidden)", w2.getJsonObject("settings").getString("POSTGRES_PASSWORD"));
            assertTrue(w2.getString("metrics").contains("node=\"w2\""));
            assertTrue(w2.getString("threads").contains("at java.base"));
        });
    }

    private void topShowsTheRequestsOfAnotherNode() {
        Waits.within(Duration.ofMinutes(1)).untilAsserted(() -> {
            trivet("put hot/key " + "x".repeat(10_000) + " --load-balancer --url " + cluster.url("w2"))
                    .exits(0);
            String text = trivet("top --sort written --load-balancer").out();
            assertTrue(text.matches("(?s).*hot/key\n.*hot/\n.*127.0.0.1\n.*Not counted: w3 is down.*"), text);
        });
    }

    private void statusNamesTheNodesThatDoNotServe() {
        trivet("leave --timeout 30s --url " + cluster.url("c1")).exits(0);
        Waits.within(Duration.ofMinutes(1)).untilAsserted(() -> {
            String text = trivet("status --load-balancer").out();
            assertTrue(text.contains("Node c1     has left"), text);
            assertTrue(text.contains("Node w3     is down"), text);
        });
        // A node that has left becomes ready only after a restart.
        cluster.kill("c1");
    }
}
