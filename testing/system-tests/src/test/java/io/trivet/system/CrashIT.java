package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes a real cluster through overload, crashes and malformed requests. Run it with {@code deploy/walk}. */
@Tag("walk")
class CrashIT {
    private static final int MALFORMED = 10_000;
    private static final long SEED = 2_026;

    private ClusterFixture walk;

    @BeforeEach
    void open() throws IOException {
        walk = new ClusterFixture(1, 4, Path.of("target", "walk-logs"));
    }

    @AfterEach
    void close() {
        walk.close();
    }

    @Test
    void servesEveryKeyThroughEveryFaultAndLosesNothing() throws IOException {
        walk.run(() -> {
            walk.start("Starting a new cluster in " + walk.cluster().location());
            walk.writeThroughEveryNode();
            walk.bulkKeys().assertOnlyStatuses("201");
            walk.log("Read back through other nodes: %s.", walk.bulkKeys().read());
            walk.bulkKeys().assertOnlyStatuses("200");
            walk.flood();
            walk.load().start();
            walk.load().awaitEveryKeyServed();
            withFault("w2 killed", "kill w2", this::writeAndReadAll, "start w2");
            withFault("the PostgreSQL of w3 paused", "pause pg3", this::writeAndReadAll, "unpause pg3");
            withFault("the only controller killed", "kill c1", () -> {}, "start c1");
            killEverything();
            sendMalformedRequests();
            walk.assertLinearizable();
        });
    }

    private void withFault(String what, String faultCommand, Runnable meanwhile, String repairCommand) {
        SteadyLoad load = walk.load();
        load.resetStatistics();
        long startNanos = System.nanoTime();
        walk.cluster().run(faultCommand.split(" "));
        load.awaitEveryKeyServed();
        walk.log(
                "With %s: every key of the load read and written within %.1f s.",
                what, ProgressLog.secondsSince(startNanos));
        meanwhile.run();
        walk.log("With %s: %s.", what, load.summary());
        load.resetStatistics();
        startNanos = System.nanoTime();
        walk.cluster().run(repairCommand.split(" "));
        walk.log("Repaired with deploy/local %s in %.1f s.", repairCommand, ProgressLog.secondsSince(startNanos));
        load.awaitEveryKeyServed();
        walk.log("After the repair: %s.", load.summary());
        load.stop();
        walk.awaitEqualReplicas();
        load.start();
    }

    private void writeAndReadAll() {
        walk.log("Wrote the bulk keys: %s.", walk.bulkKeys().write());
        walk.log("Read the bulk keys: %s.", walk.bulkKeys().read());
    }

    private void killEverything() {
        walk.load().awaitEveryKeyServed();
        int killed = walk.cluster().killEverything();
        walk.log("All %d processes killed at once under load.", killed);
        walk.load().abort();
        walk.start("Restarting the cluster");
        walk.assertNothingLost();
        walk.awaitEqualReplicas();
    }

    private void sendMalformedRequests() {
        long startNanos = System.nanoTime();
        String answers = new HttpFuzzer(walk.cluster().nodes().subList(0, 2), SEED).send(MALFORMED);
        walk.log(
                "Malformed requests to c1 and w1: %s; responses %s.", ProgressLog.rate(MALFORMED, startNanos), answers);
        String truncated = walk.inspector()
                .get("/v1/kv?prefix=" + FuzzRequests.TRUNCATED_PREFIX)
                .getJsonArray("keys")
                .encode();
        assertEquals("[]", truncated, "keys written by truncated requests");
        walk.load().start();
        walk.load().awaitEveryKeyServed();
        walk.load().stop();
        walk.load().assertNoWriteLost();
        walk.log("The cluster still serves every key: read %s.", walk.bulkKeys().read());
        walk.bulkKeys().assertOnlyStatuses("200");
    }
}
