package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.cluster.TlsMode;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.LoopbackCut;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.consul.BlockingQueries;
import io.trivet.system.consul.ConsulClient;
import io.trivet.system.consul.ConsulClient.Reply;
import io.trivet.system.consul.SessionLoad;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import io.trivet.system.upgrade.UnretriedCalls;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Checks the sessions and blocking queries of {@code CONSUL_PORT} on three real nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsulSystemIT {
    private static final int MAX_FAULT_MILLIS = 8_000;
    private static final int HOLDERS_PER_FAULT = 5;

    /** Covers one full wait of each query. */
    private static final Duration IDLE_TIME = Duration.ofSeconds(55);

    private ClusterFixture fixture;
    private LocalTestCluster cluster;

    private enum Fault {
        PAUSE,
        KILL,
        CUT
    }

    @BeforeAll
    void start() throws IOException {
        fixture = new ClusterFixture(0, 3, Path.of("target", "consul-logs"));
        cluster = fixture.cluster();
        cluster.start(TlsMode.OFF, "--consul");
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    @Test
    @Order(3)
    void sessionsExcludeEachOtherDuringRandomFaults() throws IOException {
        long seed = Long.getLong("seed", System.currentTimeMillis());
        Random random = new Random(seed);
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        if (!LoopbackCut.isAvailable()) {
            faults.remove(Fault.CUT);
        }
        fixture.log("Faults: %s, seed %d.", faults, seed);
        Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("minutes", 0)));
        try (SessionLoad load =
                new SessionLoad(fixture.loop(), HttpAccess.PLAIN, cluster.nodes(), "contest/", Duration.ofMillis(20))) {
            fixture.run(() -> {
                do {
                    Collections.shuffle(faults, random);
                    faults.forEach(fault -> inject(fault, load, random));
                } while (Instant.now().isBefore(end));
                fixture.log("History checked: %s.", load.stopAndVerify());
            });
        }
    }

    @Test
    @Order(4)
    void topCountsTheRequestsOfThisPort() {
        ConsulClient consul = new ConsulClient(fixture.loop(), HttpAccess.PLAIN, Duration.ofMinutes(1));
        UnretriedCalls calls = new UnretriedCalls(fixture.loop().vertx(), HttpAccess.PLAIN);
        fixture.inspector().awaitSettled();
        Waits.within(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(500)).until(() -> {
            consul.put(cluster.node("w2"), "/v1/kv/heavy/key", "x".repeat(100_000));
            return calls.expect(200, cluster.node("w1"), "GET /v1/activity")
                    .text()
                    .contains("heavy/key");
        });
    }

    /** A fault lasts for a random time, and then until the locks have changed hands despite it. */
    private void inject(Fault fault, SessionLoad load, Random random) {
        fixture.inspector().awaitSettled();
        load.awaitHolders(4 * HOLDERS_PER_FAULT);
        NodeUnderTest node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        List<String> names = List.of(node.name());
        Runnable wait = () -> {
            TimedWait.sleep(Duration.ofMillis(random.nextInt(MAX_FAULT_MILLIS)));
            load.awaitHolders(HOLDERS_PER_FAULT);
        };
        fixture.log("%s %s", fault, node);
        if (fault == Fault.PAUSE) {
            cluster.pause(names);
            wait.run();
            cluster.unpause(names);
        } else if (fault == Fault.KILL) {
            cluster.kill(names);
            wait.run();
            cluster.start(names);
        } else {
            LoopbackCut.during(node, wait);
        }
    }

    @Test
    @Order(2)
    void aHolderLearnsThatItsNodeIsCutOff() throws IOException {
        assumeTrue(LoopbackCut.isAvailable(), "A cut needs root and iptables.");
        ConsulClient consul = new ConsulClient(fixture.loop(), HttpAccess.PLAIN, Duration.ofMinutes(1));
        NodeUnderTest node = cluster.node("w1");
        String session = new JsonObject(consul.put(node, "/v1/session/create", "{\"TTL\": \"1h\"}")
                        .text())
                .getString("ID");
        assertEquals(
                "true", consul.put(node, "/v1/kv/leader?acquire=" + session, "").text());
        String path = "/v1/kv/leader?index="
                + consul.get(node, "/v1/kv/leader").await().index();
        Future<Reply> waiting = consul.get(node, path);
        // A shorter query outlasts the first reads, so that the cut cannot simply fail one of them.
        assertEquals(200, consul.get(node, path + "&wait=2s").await().status());
        assertFalse(waiting.isComplete());
        fixture.run(() -> LoopbackCut.during(node, () -> {
            long start = System.nanoTime();
            assertEquals(500, waiting.await().status());
            fixture.log(
                    "%.1f s after the cut: %s",
                    ProgressLog.secondsSince(start), waiting.result().text());
            assertEquals(500, consul.get(node, path).await().status());
        }));
    }

    @Test
    @Order(1)
    void aThousandBlockingQueriesSeeEachChange() throws IOException {
        fixture.run(() -> {
            try (ClientEventLoop loop = new ClientEventLoop()) {
                BlockingQueries queries = new BlockingQueries(loop, cluster.nodes());
                for (int prefixes : List.of(BlockingQueries.PREFIXES, 1)) {
                    List<Long> millis = Stream.generate(() -> queries.change(prefixes))
                            .limit(TestRun.LONG ? 20 : 3)
                            .toList();
                    fixture.log("All queries have seen a change of %d prefixes after %s ms.", prefixes, millis);
                }
                TimedWait.sleep(IDLE_TIME);
                queries.change(BlockingQueries.PREFIXES);
            }
        });
    }
}
