package io.trivet.system;

import io.trivet.local.tools.StallMonitor;
import io.trivet.system.TestHttpClient.Request;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pauses nodes under load and checks that they recover quickly. Run it with {@code deploy/walk pause}. */
@Tag("walk")
class PauseIT {
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(10);

    private static final List<Integer> PAUSE_SECONDS = List.of(1, 3, 5, 10, 30);
    private static final int LONGEST_PAUSE_SECONDS = 90;
    private static final int REPEATS = 5;

    private ClusterFixture walk;
    private StallMonitor jvmStalls;

    @BeforeEach
    void open() throws IOException {
        walk = new ClusterFixture(1, 4, Path.of("target", "pause-logs"));
        jvmStalls = StallMonitor.ofJvm(walk.load().seconds()::stalled);
    }

    @AfterEach
    void close() {
        jvmStalls.close();
        walk.close();
    }

    @Test
    void pausedNodesRecoverWhileOthersKeepServing() throws IOException {
        walk.run(() -> {
            walk.start("Starting a new cluster in " + walk.cluster().location());
            walk.load().start();
            walk.load().awaitEveryKeyServed();
            long startNanos = System.nanoTime();
            PAUSE_SECONDS.forEach(seconds -> pause(seconds, "w2"));
            // The controller is also the oldest node in the cluster.
            PAUSE_SECONDS.forEach(seconds -> pause(seconds, "c1"));
            List.of(3, 10).forEach(seconds -> pause(seconds, "c1", "w4"));
            for (int i = 0; i < REPEATS; i++) {
                pause(i + 1, "w2");
            }
            pause(LONGEST_PAUSE_SECONDS, "w3");
            ClientSeconds.Summary seconds = walk.load().seconds().summarize(startNanos, System.nanoTime());
            walk.log("Total: %s.", seconds);
            seconds.assertAvailable();
            walk.log("Pausing two of four workers. Some keys lose their quorum, so their clients must wait.");
            List.of(3, 10).forEach(length -> pause(length, "w1", "w3"));
            walk.load().stop();
            walk.load().assertNoWriteLost();
            walk.awaitEqualReplicas();
            walk.assertLinearizable();
        });
    }

    private void pause(int seconds, String... names) {
        List<String> paused = List.of(names);
        List<NodeUnderTest> nodes = paused.stream().map(walk.cluster()::node).toList();
        long since = System.nanoTime();
        nodes.forEach(walk.load()::nodeDown);
        walk.cluster().pause(paused);
        TimedWait.sleep(Duration.ofSeconds(seconds));
        walk.cluster().unpause(paused);
        long resumed = System.nanoTime();
        TimedWait.untilPromptly(
                "waiting for " + paused + " to recover",
                RECOVERY_TIMEOUT,
                () -> nodes.stream().flatMap(node -> probe(node).stream()).findFirst());
        double back = ProgressLog.secondsSince(resumed);
        nodes.forEach(walk.load()::nodeUp);
        walk.load().awaitEveryKeyServed();
        walk.log(
                "%s paused for %d s: recovered after %.1f s; %s.",
                String.join(" and ", paused),
                seconds,
                back,
                walk.load().seconds().summarize(since, System.nanoTime()));
    }

    /** Checks readiness, a write and a read through the node. Returns the first error. */
    private Optional<String> probe(NodeUnderTest node) {
        return TimedWait.result("probing " + node, RECOVERY_TIMEOUT, walk.loop().submit(() -> attempt(node)));
    }

    private Future<Optional<String>> attempt(NodeUnderTest node) {
        Request put = new Request(HttpMethod.PUT, "/v1/kv/pause/" + node.name() + "?timeout=1s", Map.of(), "x");
        return expectSuccess(node, Request.get("/health/ready"))
                .compose(ready -> expectSuccess(node, put))
                .compose(written -> expectSuccess(node, Request.get("/v1/kv/pause/" + node.name() + "?timeout=1s")))
                .map(read -> Optional.<String>empty())
                .otherwise(failure -> Optional.of(String.valueOf(failure.getMessage())));
    }

    private Future<?> expectSuccess(NodeUnderTest node, Request request) {
        return walk.http()
                .send(node, request)
                .compose(answer -> answer.status() < 300
                        ? Future.succeededFuture()
                        : Future.failedFuture(request.path() + " through " + node + ": " + answer.status()));
    }
}
