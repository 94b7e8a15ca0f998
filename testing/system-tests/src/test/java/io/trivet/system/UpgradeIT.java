package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.tools.HttpAccess;
import io.trivet.simulation.mutant.NextRelease;
import io.trivet.system.cluster.Installation;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.load.UnretriedLoad;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/how-to/upgrade.md under a load that never retries: upgrade, go back, upgrade again and finalize. */
class UpgradeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private ClusterFixture fixture;
    private LocalTestCluster cluster;
    private UnretriedLoad load;
    private Installation next;

    @BeforeEach
    void open() throws IOException {
        fixture = new ClusterFixture(1, 3, Path.of("target", "upgrade-logs"));
        cluster = fixture.cluster();
        load = new UnretriedLoad(fixture.loop(), HttpAccess.PLAIN);
        if (!TestRun.LONG) {
            LocalCliDriver.addSettings(cluster.data(), JsonObject.of("c1", JsonObject.of("PARTITIONS", 16)));
        }
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void noRequestFails(@TempDir Path directory) throws IOException {
        fixture.run(() -> {
            fixture.start("Starting a new cluster in " + cluster.location());
            next = Installation.next(directory);
            fixture.writeThroughEveryNode();
            cluster.nodes().forEach(load::start);

            List<String> all = List.of("w1", "c1", "w2", "w3");
            List<String> trial = TestRun.LONG ? all : List.of("w1");
            trial.forEach(node -> install(next, node));
            trial.forEach(node -> install(Installation.CURRENT, node));
            install(next, "w1");
            assertFails("These nodes still run an older release: w2", () -> trivet("upgrade", "finalize"));
            all.stream().skip(1).forEach(node -> install(next, node));

            finalizeUpgrade();
            refusePreviousRelease("w2");
            refusePreviousRelease("c1");

            cluster.nodes().forEach(load::stop);
            fixture.log("No request failed: %s.", load);
            fixture.awaitEqualReplicas();
            fixture.log("No key was lost: read %s.", fixture.bulkKeys().read());
        });
    }

    private void install(Installation release, String name) {
        NodeUnderTest node = leave(name);
        release.restart(cluster, name);
        load.start(node);
        load.awaitServed();
        fixture.log("%s runs %s.", name, release == next ? "the next release" : "this release");
    }

    /** The node's clients stop first, as a load balancer would make them. A 409 asks the operator to try again. */
    private NodeUnderTest leave(String name) {
        NodeUnderTest node = cluster.node(name);
        load.stop(node);
        TimedWait.until(
                "waiting until " + name + " may leave",
                TIMEOUT,
                () -> Optional.of(Waits.await(
                                "leaving",
                                TIMEOUT,
                                fixture.loop()
                                        .submit(() ->
                                                fixture.http().send(node, TestHttpClient.Request.post("/v1/leave")))))
                        .filter(response -> response.status() != 204)
                        .map(Object::toString));
        return node;
    }

    private void finalizeUpgrade() {
        TimedWait.until(
                "waiting until all nodes are ready",
                TIMEOUT,
                () -> Optional.of(trivet("upgrade"))
                        .filter(status -> !status.contains("run 'trivet upgrade finalize'")));
        assertEquals(0, rowsInNewTable("w2"));
        fixture.log("%s", trivet("upgrade"));
        trivet("upgrade", "finalize");
        TimedWait.until(
                "waiting for the new table",
                TIMEOUT,
                () -> Optional.of("It is empty.").filter(empty -> rowsInNewTable("w2") == 0));
        assertTrue(trivet("upgrade").contains("The cluster has version 3."));
        load.awaitServed();
    }

    /** A worker finds the cluster version in its database, and a controller in the first heartbeat. */
    private void refusePreviousRelease(String name) {
        NodeUnderTest node = leave(name);
        assertFails("", () -> Installation.CURRENT.restart(cluster, name));
        String reason = " (cluster versions 1 to 2), but the cluster has version 3 and runs Trivet " + NextRelease.NAME;
        awaitLog(name, "Exiting with code 3: this node runs Trivet", reason);
        awaitLog("w1", "Refusing a node: " + name + " runs Trivet", reason);
        next.restart(cluster, name);
        load.start(node);
        load.awaitServed();
    }

    private void awaitLog(String node, String start, String reason) {
        TimedWait.until("reading the log of " + node, TIMEOUT, () -> {
            try {
                boolean found = Files.readAllLines(cluster.data().resolve(node).resolve("log")).stream()
                        .anyMatch(line -> line.contains(start) && line.contains(reason));
                return found ? Optional.empty() : Optional.of("It lacks: " + start);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private int rowsInNewTable(String worker) {
        return Waits.await(
                "reading the new table",
                TIMEOUT,
                PgConnection.connect(
                                fixture.loop().vertx(),
                                cluster.postgresOf(worker).url())
                        .compose(connection -> connection
                                .query("select * from " + NextRelease.NEW_TABLE)
                                .execute()
                                .eventually(connection::close))
                        .map(rows -> rows.size()));
    }

    /** The previous release's command line must be able to manage the upgrade. */
    private String trivet(String... arguments) {
        return Installation.CURRENT.trivet(cluster.node("w3"), arguments);
    }

    private static void assertFails(String text, Executable command) {
        String output = assertThrows(AssertionError.class, command).getMessage();
        assertTrue(output.contains(text), output);
    }
}
