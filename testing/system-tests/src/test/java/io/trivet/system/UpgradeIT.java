package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.upgrade.Release;
import io.trivet.fixture.Waits;
import io.trivet.local.tools.HttpAccess;
import io.trivet.simulation.mutant.NextRelease;
import io.trivet.system.cluster.Installation;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.load.UnretriedLoad;
import io.trivet.system.support.TimedWait;
import io.trivet.system.upgrade.RollingUpgrade;
import io.trivet.system.upgrade.UnretriedCalls;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/how-to/upgrade.md under a load that never retries: upgrade, go back, upgrade again and finalize. The
 * upgrade leads from this build to the {@link NextRelease}.
 */
class UpgradeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int NEXT_VERSION = Release.OWN.highest() + 1;

    private ClusterFixture fixture;
    private LocalTestCluster cluster;
    private UnretriedLoad load;

    @BeforeEach
    void open() throws IOException {
        cluster = new LocalTestCluster(1, 3);
        fixture = new ClusterFixture(cluster, Path.of("target", "upgrade-logs"));
        load = new UnretriedLoad(fixture.loop(), HttpAccess.PLAIN);

        LocalCliDriver.addSettings(cluster.data(), JsonObject.of("c1", JsonObject.of("PARTITIONS", 16)));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void noRequestFails(@TempDir Path directory) throws IOException {
        fixture.run(() -> {
            fixture.start("Starting a new cluster in " + cluster.location());
            RollingUpgrade steps = new RollingUpgrade(
                    cluster,
                    new UnretriedCalls(fixture.loop().vertx(), HttpAccess.PLAIN),
                    Installation.CURRENT,
                    Installation.next(directory),
                    load,
                    line -> fixture.log("%s", line));
            fixture.writeThroughEveryNode();
            cluster.nodes().forEach(load::start);

            steps.upgrade("w1");
            steps.goBack("w1");
            steps.upgrade("w1");
            steps.refuseFinalization("w2");
            steps.upgrade("c1", "w2", "w3");

            assertEquals(0, rowsInNewTable("w2"));
            steps.finalizeUpgrade(NEXT_VERSION);
            TimedWait.until(
                    "waiting for the new table",
                    TIMEOUT,
                    () -> Optional.of("It is empty.").filter(empty -> rowsInNewTable("w2") == 0));
            steps.refusePreviousRelease("w2", NEXT_VERSION, NextRelease.NAME);
            steps.refusePreviousRelease("c1", NEXT_VERSION, NextRelease.NAME);

            cluster.nodes().forEach(load::stop);
            fixture.log("No request failed: %s.", load);
            fixture.awaitEqualReplicas();
            fixture.log("No key was lost: read %s.", fixture.bulkKeys().read());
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
}
