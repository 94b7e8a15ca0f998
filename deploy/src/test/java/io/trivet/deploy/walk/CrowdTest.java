package io.trivet.deploy.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Asks far more of a real cluster than fits its default memory. Run it with {@code deploy/walk crowd}. */
@Tag("walk")
class CrowdTest {
    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final int MIN_SERVED = 200;

    /** Waiting watch polls and background work always hold a little. */
    private static final long IDLE_BYTES = 256 << 10;

    private Walk walk;
    private Crowd crowd;
    private CrowdWatchers watchers;
    private List<Node> nodes;

    @BeforeEach
    void open() throws IOException {
        walk = new Walk(1, 4, Path.of("target", "crowd-logs"));
        crowd = new Crowd(walk.loop().vertx());
        watchers = new CrowdWatchers(walk.loop().vertx());
        nodes = walk.cluster().nodes();
    }

    @AfterEach
    void close() {
        walk.close();
    }

    @Test
    void noCrowdStopsANodeOrDamagesAValue() throws IOException {
        walk.go(() -> {
            walk.start("Starting a new cluster in " + walk.cluster().place());
            importAtOnce();
            await(() -> crowd.writeSharedKeys(nodes.get(0)).mapEmpty());
            whileAlive(nodes, this::readOneValue);
            await(() -> crowd.sendUnfinishedHeaders(nodes.get(0)).mapEmpty());
            await(() -> watchers.watch(nodes).mapEmpty());
            whileAlive(nodes, this::rushWithWatchers);
            await(() -> watchers.stopWatching().mapEmpty());
            rushWithPausedWorker();
            walk.say("All %d large values are intact.", await(() -> crowd.readEverything(nodes.get(1))));
            nodes.forEach(this::mustReleaseItsBudget);
        });
    }

    private void importAtOnce() {
        CrowdAnswers results = await(() -> crowd.firstImport(nodes.get(0)));
        walk.say("The 1,000 puts of the first batch: %s.", results);
        // If the machine stalls, the 64 operations that are under way can still meet the deadline.
        assertTrue(results.count(200) > 0 && results.count(504) <= 64, "the first import");
    }

    private void readOneValue() {
        CrowdAnswers answers = await(() -> crowd.readOneValue(nodes));
        walk.say("%d clients read the same value: %s.", Crowd.CLIENTS, answers);
        answers.mustBeAmong(200, 503);
    }

    private void rushWithWatchers() {
        Crowd.Rush rush = rush("With " + CrowdWatchers.COUNT + " watchers", nodes, 20);
        assertTrue(rush.served().size() >= MIN_SERVED, "clients served");
        assertEquals(CrowdWatchers.COUNT * 9 / 10, watchers.toldWatchers(), "reading watchers that got events");
    }

    private void rushWithPausedWorker() {
        List<Node> others = nodes.subList(0, nodes.size() - 1);
        walk.cluster().pause(List.of("w4"));
        whileAlive(others, () -> rush("With w4 paused", others, 8));
        walk.cluster().unpause(List.of("w4"));
    }

    private Crowd.Rush rush(String when, List<Node> through, int seconds) {
        Crowd.Rush rush = await(() -> crowd.rush(through, Duration.ofSeconds(seconds)));
        walk.say(
                "%s: %d of %d clients were served in %d s.", when, rush.served().size(), Crowd.CLIENTS, seconds);
        walk.say("  first requests: %s", rush.first());
        walk.say("  all requests: %s", rush.all());
        walk.say("  batches: %s", rush.batches());
        rush.all().mustBeAmong(200, 503, 504);
        rush.batches().mustBeAmong(200, 503);
        return rush;
    }

    private void whileAlive(List<Node> polled, Runnable load) {
        try (VitalSigns signs = new VitalSigns(polled)) {
            load.run();
            walk.say("  %s", signs);
            signs.mustHaveBeenAlive();
        }
    }

    private void mustReleaseItsBudget(Node node) {
        Waiting.until("the budget of " + node, LIMIT, () -> {
            String metrics = await(() -> walk.http().send(node, Http.Request.get("/metrics")))
                    .content();
            return Optional.of(VitalSigns.sum(metrics, "trivet_memory_used_bytes"))
                    .filter(used -> Math.abs(used) > IDLE_BYTES)
                    .map(used -> used + " bytes are still in use");
        });
    }

    private <T> T await(Supplier<Future<T>> work) {
        return Waiting.result("the crowd", LIMIT, walk.loop().on(work));
    }
}
