package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.Waits;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.load.LivenessPoller;
import io.trivet.system.load.MeasuredTimes;
import io.trivet.system.load.OverloadClients;
import io.trivet.system.load.OverloadWatchers;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends a real cluster far more data than fits in its default memory. */
class OverloadIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final int MIN_SERVED = 200;
    private static final String USED_BYTES_METRIC = "trivet_limit_used{limit=\"memory\"";

    /** Pending watch polls and background work always use some memory. */
    private static final long IDLE_BYTES = 256 << 10;

    private ClusterFixture fixture;
    private OverloadClients clients;
    private OverloadWatchers watchers;
    private List<NodeUnderTest> nodes;

    @BeforeEach
    void open() throws IOException {
        fixture = new ClusterFixture(1, 4, Path.of("target", "overload-logs"));
        clients = new OverloadClients(fixture.loop().vertx());
        watchers = new OverloadWatchers(fixture.loop().vertx());
        nodes = fixture.cluster().nodes();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void noOverloadStopsANodeOrDamagesAValue() throws IOException {
        fixture.run(() -> {
            fixture.start("Starting a new cluster in " + fixture.cluster().location());
            importOnColdCluster();
            await(() -> clients.writeSharedKeys(nodes.get(0)).mapEmpty());
            assertLiveDuring(nodes, this::readOneValue);
            await(() -> clients.sendUnfinishedHeaders(nodes.get(0)).mapEmpty());
            await(() -> watchers.watch(nodes).mapEmpty());
            assertLiveDuring(nodes, this::burstWithWatchers);
            await(() -> watchers.stopWatching().mapEmpty());
            burstWithPausedWorker();
            fixture.log("All %d large values are intact.", await(() -> clients.readEverything(nodes.get(1))));
            nodes.forEach(this::awaitBudgetReleased);
        });
    }

    private void importOnColdCluster() {
        MeasuredTimes results = await(() -> clients.firstImport(nodes.get(0)));
        fixture.log("The 1,000 puts of the first batch: %s.", results);
        // If the machine stalls, the operations in flight may time out. Their number grows with each success.
        assertTrue(
                results.count(200) > 0 && results.count(504) <= Math.max(64, results.count(200) / 2),
                "the first import");
    }

    private void readOneValue() {
        MeasuredTimes answers = await(() -> clients.readOneValue(nodes));
        fixture.log("%d clients read the same value: %s.", OverloadClients.CLIENTS, answers);
        answers.assertOnly(200, 503);
    }

    private void burstWithWatchers() {
        OverloadClients.Burst burst = burst("With " + OverloadWatchers.COUNT + " watchers", nodes, 20, MIN_SERVED);
        assertTrue(burst.served().size() >= MIN_SERVED, "clients served");
        assertEquals(OverloadWatchers.COUNT * 9 / 10, watchers.notifiedWatchers(), "reading watchers that got events");
    }

    private void burstWithPausedWorker() {
        List<NodeUnderTest> others = nodes.subList(0, nodes.size() - 1);
        fixture.cluster().pause(List.of("w4"));
        assertLiveDuring(others, () -> burst("With w4 paused", others, 8, 0));
        fixture.cluster().unpause(List.of("w4"));
    }

    private OverloadClients.Burst burst(String when, List<NodeUnderTest> through, int seconds, int minServed) {
        long start = System.nanoTime();
        OverloadClients.Burst burst = await(() -> clients.burst(through, Duration.ofSeconds(seconds), minServed));
        fixture.log(
                "%s: %d of %d clients were served in %d s.",
                when,
                burst.served().size(),
                OverloadClients.CLIENTS,
                Duration.ofNanos(System.nanoTime() - start).toSeconds());
        fixture.log("  first requests: %s", burst.first());
        fixture.log("  all requests: %s", burst.all());
        fixture.log("  batches: %s", burst.batches());
        burst.all().assertOnly(200, 503, 504);
        burst.batches().assertOnly(200, 503);
        return burst;
    }

    private void assertLiveDuring(List<NodeUnderTest> polled, Runnable load) {
        try (LivenessPoller poller = new LivenessPoller(polled)) {
            load.run();
            fixture.log("  %s", poller);
            poller.assertAlwaysLive();
        }
    }

    private void awaitBudgetReleased(NodeUnderTest node) {
        TimedWait.until("waiting for an idle memory budget on " + node, TIMEOUT, () -> {
            String metrics = await(() -> fixture.http().send(node, TestHttpClient.Request.get("/metrics")))
                    .content();
            assertTrue(
                    metrics.lines().anyMatch(line -> line.startsWith(USED_BYTES_METRIC)),
                    node + " does not report " + USED_BYTES_METRIC);
            return Optional.of(LivenessPoller.sum(metrics, USED_BYTES_METRIC))
                    .filter(used -> Math.abs(used) > IDLE_BYTES)
                    .map(used -> used + " bytes are still in use");
        });
    }

    private <T> T await(Supplier<Future<T>> work) {
        return Waits.await("the clients", TIMEOUT, fixture.loop().submit(work));
    }
}
