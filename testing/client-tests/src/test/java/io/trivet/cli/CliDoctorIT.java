package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.WithTrivet;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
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
                                .toList()));
    }

    @Test
    void findsUnsafeSettingsAndAPausedWorker() {
        awaitProblems("zones", "postgres-settings");

        cluster.pause("w3");
        awaitProblems("nodes", "partitions", "zones", "postgres-settings");
        Waits.within(Duration.ofMinutes(1)).untilAsserted(() -> {
            String text = doctor("");
            assertTrue(text.matches("(?s)PROBLEM +nodes +w3 .*Why: .*Fix: Check that w3 runs.*"), text);
            assertTrue(text.contains("Replicas are missing for 16 of 16 partitions."), text);
        });
    }
}
