package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.postgres.PostgresServer;
import io.trivet.system.cluster.HostShell;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.load.BulkKeys;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Follows docs/how-to/postgresql.md from a failover of PostgreSQL to a refilled worker. */
class RefillIT {
    private static final HostShell SHELL = new HostShell(Map.of(), Duration.ofSeconds(90));

    private ClusterFixture fixture;
    private LocalTestCluster cluster;

    @BeforeEach
    void open() throws IOException {
        fixture = new ClusterFixture(1, 3, Path.of("target", "refill-logs"));
        cluster = fixture.cluster();
        LocalCliDriver.addSettings(cluster.data(), JsonObject.of("c1", JsonObject.of("PARTITIONS", 16)));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void refillsAWorkerAfterAFailover() throws IOException {
        fixture.run(() -> {
            fixture.start("Starting a new cluster in " + cluster.location());
            fixture.writeThroughEveryNode();
            assertFails("a running worker uses the database", () -> refill("--yes"));

            cluster.killDirectly("w1");
            startNewTimeline("pg1");
            assertFails("run 'trivet refill'", () -> cluster.run("start", "w1"));
            if (!TestRun.SHORT) {
                refusesWithoutConfirmationOrQuorum();
            }
            fixture.log("%s", refill("--yes"));
            cluster.run("start", "w1");

            fixture.databases()
                    .awaitThreeReplicas(BulkKeys.PREFIX, fixture.bulkKeys().values());
            fixture.awaitEqualReplicas();
            fixture.log("No key was lost: read %s.", fixture.bulkKeys().read());
        });
    }

    private void refusesWithoutConfirmationOrQuorum() {
        assertFails("add --yes", this::refill);
        cluster.killDirectly("w2");
        assertFails("no quorum without w1, w2", () -> refill("--yes"));
        cluster.run("start", "w2");
    }

    /** A recovery from an empty archive ends like the promotion of a standby, and needs no second server. */
    private void startNewTimeline(String name) throws IOException {
        PostgresServer server = PostgresServer.in(cluster.data().resolve(name), Map.of("restore_command", "false"));
        server.stop();
        Files.createFile(server.home().resolve("data/recovery.signal"));
        server.start();
    }

    private String refill(String... options) {
        List<String> command = new ArrayList<>(List.of(
                TestRun.INSTALLATION.resolve("bin/trivet").toString(),
                "refill",
                "--config=" + cluster.data().resolve("w1/node.json")));
        command.addAll(List.of(options));
        return SHELL.run(command);
    }

    private static void assertFails(String text, Executable command) {
        String output = assertThrows(AssertionError.class, command).getMessage();
        assertTrue(output.contains(text), output);
    }
}
