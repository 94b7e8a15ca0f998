package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.upgrade.Release;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.TlsMode;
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

/**
 * Follows docs/how-to/upgrade.md under a load that never retries: upgrade, go back, upgrade again and finalize. The
 * long form leads from the last release to this build. The short form leads from this build to the {@link NextRelease}.
 */
class UpgradeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int NEXT_VERSION = Release.OWN.highest() + (TestRun.LONG ? 0 : 1);

    private ClusterFixture fixture;
    private LocalTestCluster cluster;
    private UnretriedLoad load;
    private Installation previous;
    private Installation next;

    @BeforeEach
    void open() throws IOException {
        previous = TestRun.LONG ? Installation.released() : Installation.CURRENT;
        cluster = new LocalTestCluster(1, 3, previous.launcher(), false, TlsMode.OFF);
        fixture = new ClusterFixture(cluster, Path.of("target", "upgrade-logs"));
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
            next = TestRun.LONG ? Installation.CURRENT : Installation.next(directory);
            fixture.writeThroughEveryNode();
            cluster.nodes().forEach(load::start);

            List<String> all = List.of("w1", "c1", "w2", "w3");
            List<String> trial = TestRun.LONG ? all : List.of("w1");
            trial.forEach(node -> install(next, node));
            trial.forEach(node -> install(previous, node));
            install(next, "w1");
            assertFails("These nodes still run an older release: w2", () -> trivet("upgrade", "finalize"));
            if (TestRun.LONG) {
                writeUnderLock(next, "w1", "");
                writeUnderLock(next, "w2", "");
                writeUnderLock(previous, "w1", "");
            }
            all.stream().skip(1).forEach(node -> install(next, node));

            finalizeUpgrade();
            if (TestRun.LONG) {
                writeUnderLock(previous, "w1", "");
                assertFails("exited with code 4", () -> writeUnderLock(next, "w1", "0"));
            }
            refusePreviousRelease("w2");
            refusePreviousRelease("c1");

            cluster.nodes().forEach(load::stop);
            fixture.log("No request failed: %s.", load);
            fixture.awaitEqualReplicas();
            fixture.log("No key was lost: read %s.", fixture.bulkKeys().read());
        });
    }

    /** @param wrongDigit is appended to the fencing number */
    private void writeUnderLock(Installation client, String node, String wrongDigit) {
        String write = "\"$0\" txn if-held \"$TRIVET_LEASE\"" + wrongDigit + " put guarded 1";
        client.trivet(cluster.node(node), "lock", "upgrade", "--", "sh", "-c", write, client.command());
    }

    private void install(Installation release, String name) {
        NodeUnderTest node = leave(name);
        release.restart(cluster, name);
        load.start(node);
        load.awaitServed();
        fixture.log("%s runs %s.", name, release == next ? "the next release" : "the previous release");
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
        assertTrue(TestRun.LONG || rowsInNewTable("w2") == 0);
        fixture.log("%s", trivet("upgrade"));
        trivet("upgrade", "finalize");
        TimedWait.until(
                "waiting for the new table",
                TIMEOUT,
                () -> Optional.of("It is empty.").filter(empty -> !TestRun.LONG && rowsInNewTable("w2") == 0));
        assertTrue(trivet("upgrade").contains("The cluster has version " + NEXT_VERSION + "."));
        load.awaitServed();
    }

    /** A worker finds the cluster version in its database, and a controller in the first heartbeat. */
    private void refusePreviousRelease(String name) {
        NodeUnderTest node = leave(name);
        assertFails("", () -> previous.restart(cluster, name));
        String reason = (NEXT_VERSION - 1) + "), but the cluster has version " + NEXT_VERSION + " and runs Trivet "
                + (TestRun.LONG ? "" : NextRelease.NAME);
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
        return previous.trivet(cluster.node("w3"), arguments);
    }

    private static void assertFails(String text, Executable command) {
        String output = assertThrows(AssertionError.class, command).getMessage();
        assertTrue(output.contains(text), output);
    }
}
