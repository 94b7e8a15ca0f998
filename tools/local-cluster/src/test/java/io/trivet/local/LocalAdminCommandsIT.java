package io.trivet.local;

import static io.trivet.local.ScriptedStubNode.overview;
import static io.trivet.local.ScriptedStubNode.overviews;
import static io.trivet.local.ScriptedStubNode.problem;
import static io.trivet.local.ScriptedStubNode.progress;
import static io.trivet.local.ScriptedStubNode.worker;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.tools.Cancellation;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests status, and the admin commands that remove sends, against scripted stub nodes. */
class LocalAdminCommandsIT {
    private static final JsonObject DEFAULT_SCRIPT = new JsonObject();

    private static LocalCliFixture cli;

    @BeforeAll
    static void open() throws IOException {
        cli = new LocalCliFixture(ScriptedStubNode.class, 2);
        assertEquals(0, cli.up("-d"), cli.takeOutput());
    }

    @AfterAll
    static void close() throws IOException {
        cli.close();
    }

    @AfterEach
    void reset() {
        cli.script("c1", DEFAULT_SCRIPT);
        cli.script("w1", DEFAULT_SCRIPT);
        cli.takeOutput();
    }

    private static JsonObject answers(String command, JsonObject answer) {
        return new JsonObject().put("answers", new JsonObject().put(command, answer));
    }

    /** A refusal keeps the worker for the other tests. */
    private static JsonObject refusesDrain() {
        return answers("POST /v1/workers/w2/drain", problem(409, "command-refused", "Three workers must remain."))
                .mergeIn(overviews(overview(worker("w2", 1, "UP", 6))));
    }

    @Test
    void drainingShowsProgress() {
        JsonObject full = overview(worker("w2", 1, "UP", 6));
        JsonObject script = overviews(
                full,
                // The client reads the version of the cluster map before it sends the command.
                full,
                overview(worker("w2", 1, "UP", 6)).put("map_version", 0),
                overview(worker("w2", 1, "UP", 0).put("map_voter", true)),
                overview(worker("w2", 1, "UP", 0)));
        cli.script("c1", script.mergeIn(answers("DELETE /v1/workers/w2", problem(409, "command-refused", "Not now."))));
        String output = cli.assertResult(1, "Draining: 0 of 6 partitions.", cli.run("remove", "--yes", "w2"));
        assertTrue(output.contains("Draining: 5 of 6 partitions."), output);
        assertTrue(output.contains("Drained w2."), output);
        assertEquals(List.of("POST /v1/workers/w2/drain", "DELETE /v1/workers/w2"), cli.commands("c1"));
    }

    @Test
    void ctrlCStopsWaitingButNotDraining() {
        cli.script("c1", overviews(overview(worker("w2", 1, "UP", 6)).put("progress", progress(2, 4, 0, 0))));
        Cancellation cancellation = new Cancellation();
        CompletableFuture<Integer> drain = cli.runAsync(cancellation, "remove", "--yes", "w2");
        while (!cli.hasPrinted("0 of 6 partitions")) {
            assertFalse(cancellation.await(Duration.ofMillis(10)) || drain.isDone(), "it waits");
        }
        CompletableFuture<Void> ctrlC = LocalCliFixture.inBackground(cancellation::cancel);
        cli.assertResult(
                130,
                "To cancel it, run: deploy/trivet undrain WORKER --url http://127.0.0.1:" + cli.port + "\n",
                drain.orTimeout(60, TimeUnit.SECONDS).join());
        cancellation.cleanupFinished();
        ctrlC.join();
        assertEquals(List.of("POST /v1/workers/w2/drain"), cli.commands("c1"));
    }

    @Test
    void printsTheReasonForARejection() {
        cli.script("c1", refusesDrain());
        cli.assertResult(1, "Three workers must remain.", cli.run("remove", "--yes", "w2"));
        assertEquals(1, cli.commands("c1").size(), "a refusal is final");
        cli.assertResult(1, "add --yes", cli.run("remove", "w2"));
        cli.assertResult(0, "This drains w2", cli.run("remove", "w2", "--dry-run"));
        cli.assertResult(2, "Unknown worker 'w9'. This cluster has w1, w2", cli.run("remove", "--yes", "w9"));
        cli.assertResult(2, "Unknown worker 'c1'", cli.run("remove", "--yes", "c1"));
        cli.assertResult(2, "'remove' needs a WORKER", cli.run("remove"));
    }

    @Test
    void retriesOnAnotherNode() {
        JsonObject unknown = problem(504, "outcome-unknown", "Outcome unknown.");
        cli.script(
                "c1",
                answers("POST /v1/workers/w2/drain", unknown).mergeIn(overviews(overview(worker("w2", 1, "UP", 6)))));
        cli.script("w1", refusesDrain());
        cli.assertResult(1, "Three workers must remain.", cli.run("remove", "--yes", "w2"));
        assertEquals(1, cli.commands("w1").size());
    }

    @Test
    void skipsPausedNodes() {
        cli.script("w1", refusesDrain());
        assertEquals(0, cli.run("pause", "c1"));
        cli.assertResult(1, "Three workers must remain.", cli.run("remove", "--yes", "w2"));
        assertEquals(1, cli.commands("w1").size());
        assertEquals(0, cli.run("unpause", "c1"));
    }

    @Test
    void statusShowsRebalancingAndOutages() {
        assertFalse(cli.assertResult(0, "w2   ready", cli.run("status")).contains("["));
        cli.script(
                "c1",
                overviews(overview()
                        .put("progress", progress(2, 2, 1, 3))
                        .put("unavailable_because", "Partitions 0, 1, 2 wait for w2.")));
        String output =
                cli.assertResult(0, "Rebalancing: [" + "#".repeat(12) + "-".repeat(12) + "] 4 of 8", cli.run("status"));
        assertTrue(output.contains("2 moving, 2.5 per second, about 3 s left"), output);
        assertTrue(output.contains("1 partition is under-replicated"), output);
        assertTrue(output.contains("3 partitions are unavailable"), output);
        assertTrue(output.contains("wait for w2."), output);
    }
}
