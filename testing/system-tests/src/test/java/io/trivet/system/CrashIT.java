package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.fixture.TestRun;
import io.trivet.system.attack.FuzzRequests;
import io.trivet.system.attack.HttpFuzzer;
import io.trivet.system.load.SteadyLoad;
import io.trivet.system.support.ProgressLog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Takes a real cluster through overload, crashes and malformed requests. */
class CrashIT {
    private static final int MALFORMED = 10_000;
    private static final long SEED = 2_026;

    private ClusterFixture fixture;

    @BeforeEach
    void open() throws IOException {
        fixture = new ClusterFixture(1, 4, Path.of("target", "crash-logs"));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void servesEveryKeyThroughEveryFaultAndLosesNothing() throws IOException {
        fixture.run(() -> {
            fixture.start("Starting a new cluster in " + fixture.cluster().location());
            fixture.writeThroughEveryNode();
            fixture.bulkKeys().assertOnlyStatuses("201");
            fixture.log("Read back through other nodes: %s.", fixture.bulkKeys().read());
            fixture.bulkKeys().assertOnlyStatuses("200");
            if (!TestRun.SHORT) {
                fixture.flood();
            }
            fixture.load().start();
            fixture.load().awaitEveryKeyServed();

            withFault("the PostgreSQL of w3 paused", "pause pg3", this::writeAndReadAll, "unpause pg3");
            // With -Dshort, HealingIT and LinkedSitesIT kill single nodes.
            if (!TestRun.SHORT) {
                withFault("w2 killed", "kill w2", this::writeAndReadAll, "start w2");
                withFault("the only controller killed", "kill c1", () -> {}, "start c1");
            }
            killEverything();
            if (!TestRun.SHORT) {
                sendMalformedRequests();
            }
            fixture.assertLinearizable();
        });
    }

    private void withFault(String what, String faultCommand, Runnable meanwhile, String repairCommand) {
        SteadyLoad load = fixture.load();
        load.resetStatistics();
        long startNanos = System.nanoTime();
        fixture.cluster().run(faultCommand.split(" "));
        load.awaitEveryKeyServed();
        fixture.log(
                "With %s: every key of the load read and written within %.1f s.",
                what, ProgressLog.secondsSince(startNanos));
        meanwhile.run();
        fixture.log("With %s: %s.", what, load.summary());
        load.resetStatistics();
        startNanos = System.nanoTime();
        fixture.cluster().run(repairCommand.split(" "));
        fixture.log("Repaired with deploy/local %s in %.1f s.", repairCommand, ProgressLog.secondsSince(startNanos));
        load.awaitEveryKeyServed();
        fixture.log("After the repair: %s.", load.summary());
        load.stop();
        fixture.awaitEqualReplicas();
        load.start();
    }

    private void writeAndReadAll() {
        fixture.log("Wrote the bulk keys: %s.", fixture.bulkKeys().write());
        fixture.log("Read the bulk keys: %s.", fixture.bulkKeys().read());
    }

    private void killEverything() {
        fixture.load().awaitEveryKeyServed();
        int killed = fixture.cluster().killEverything();
        fixture.log("All %d processes killed at once under load.", killed);
        fixture.load().abort();
        fixture.start("Restarting the cluster");
        fixture.assertNothingLost();
        fixture.awaitEqualReplicas();
    }

    private void sendMalformedRequests() {
        long startNanos = System.nanoTime();
        String answers = new HttpFuzzer(fixture.cluster().nodes().subList(0, 2), SEED).send(MALFORMED);
        fixture.log(
                "Malformed requests to c1 and w1: %s; responses %s.", ProgressLog.rate(MALFORMED, startNanos), answers);
        String truncated = fixture.inspector()
                .get("/v1/kv?prefix=" + FuzzRequests.TRUNCATED_PREFIX)
                .getJsonArray("keys")
                .encode();
        assertEquals("[]", truncated, "keys written by truncated requests");
        fixture.load().start();
        fixture.load().awaitEveryKeyServed();
        fixture.load().stop();
        fixture.load().assertNoWriteLost();
        fixture.log(
                "The cluster still serves every key: read %s.",
                fixture.bulkKeys().read());
        fixture.bulkKeys().assertOnlyStatuses("200");
    }
}
