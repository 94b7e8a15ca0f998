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

/** Tests drain, undrain, status and recover against scripted stub nodes. */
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

    @Test
    void drainShowsProgress() {
        cli.script(
                "c1",
                overviews(
                        // The client reads the version of the cluster map before it sends the command.
                        overview(),
                        overview(worker("w2", 1, "UP", 6)).put("map_version", 0),
                        overview(worker("w2", 1, "UP", 6)).put("progress", progress(2, 4, 0, 0)),
                        overview(worker("w2", 1, "UP", 0).put("map_voter", true)),
                        overview(worker("w2", 1, "UP", 0))));
        String output = cli.assertResult(0, "Draining: 0 of 6 partitions.", cli.run("drain", "w2"));
        assertTrue(output.contains("Draining: 6 of 6 partitions."), output);
        assertTrue(output.contains("Drained w2."), output);
        assertEquals(List.of("POST /v1/workers/w2/drain"), cli.commands("c1"));
    }

    @Test
    void drainsInTheBackground() {
        cli.script("c1", overviews(overview(worker("w2", 1, "UP", 6))));
        cli.assertResult(0, "Draining w2", cli.run("drain", "w2", "-d"));
        cli.assertResult(0, "w2 can store data again", cli.run("undrain", "w2"));
        assertEquals(List.of("POST /v1/workers/w2/drain", "POST /v1/workers/w2/undrain"), cli.commands("c1"));
    }

    @Test
    void ctrlCStopsWaitingButNotDraining() {
        cli.script("c1", overviews(overview(worker("w2", 1, "UP", 6)).put("progress", progress(2, 4, 0, 0))));
        Cancellation cancellation = new Cancellation();
        CompletableFuture<Integer> drain = cli.runAsync(cancellation, "drain", "w2");
        while (!cli.hasPrinted("0 of 6 partitions")) {
            assertFalse(cancellation.await(Duration.ofMillis(10)) || drain.isDone(), "it waits");
        }
        CompletableFuture<Void> ctrlC = LocalCliFixture.inBackground(cancellation::cancel);
        cli.assertResult(
                130, "Draining continues", drain.orTimeout(60, TimeUnit.SECONDS).join());
        cancellation.cleanupFinished();
        ctrlC.join();
        assertEquals(List.of("POST /v1/workers/w2/drain"), cli.commands("c1"));
    }

    @Test
    void printsTheReasonForARejection() {
        JsonObject refused = problem(409, "command-refused", "Three workers must remain.");
        cli.script("c1", answers("POST /v1/workers/w2/drain", refused));
        cli.assertResult(1, "Three workers must remain.", cli.run("drain", "w2"));
        assertEquals(1, cli.commands("c1").size(), "a refusal is final");
        cli.assertResult(2, "Unknown worker 'w9'. This cluster has w1, w2", cli.run("drain", "w9"));
        cli.assertResult(2, "Unknown worker 'c1'", cli.run("remove", "c1"));
        cli.assertResult(2, "Missing required parameter: 'WORKER'", cli.run("undrain"));
    }

    @Test
    void retriesOnAnotherNode() {
        cli.script("c1", answers("POST /v1/workers/w2/undrain", problem(504, "outcome-unknown", "Outcome unknown.")));
        cli.script("w1", overviews(overview()));
        cli.assertResult(0, "w2 can store data", cli.run("undrain", "w2"));
        assertEquals(1, cli.commands("w1").size());
    }

    @Test
    void skipsPausedNodes() {
        cli.script("w1", overviews(overview()));
        assertEquals(0, cli.run("pause", "c1"));
        cli.assertResult(0, "w2 can store data", cli.run("undrain", "w2"));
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

    /** Without the lock, the command could not record the lost workers. */
    @Test
    void doesNotRecoverWhileTheClusterIsLocked() {
        assertEquals(0, cli.run("kill", "w2"));
        ClusterDirectory.at(cli.data).withLock(() -> {
            int code = cli.run("recover", "--lost", "w2", "--yes");
            cli.assertResult(1, "Another command is running", code);
        });
        assertEquals(List.of(), cli.commands("c1"));
        assertEquals(0, cli.run("start", "w2"));
    }

    @Test
    void recoverShowsTheRiskUntilConfirmed() {
        cli.assertResult(1, "w2 is still running, so it is not lost", cli.run("recover", "--lost", "w2", "--yes"));
        cli.assertResult(2, "Unknown worker 'w9'", cli.run("recover", "--lost", "w9"));
        assertEquals(0, cli.run("kill", "w2"));
        JsonObject unconfirmed = problem(409, "not-confirmed", "Repeat the request.");
        unconfirmed.getJsonObject("json").put("risk", "Much is lost.");
        cli.script("c1", answers("POST /v1/recover", unconfirmed));
        String output = cli.assertResult(1, "Much is lost.\n", cli.run("recover", "--lost", "w2"));
        assertTrue(output.contains("recover --lost w2 --yes"), output);
        assertEquals(List.of("POST /v1/recover {\"lost\":[\"w2\"],\"confirm\":\"\"}"), cli.commands("c1"));

        JsonObject waiting = overview().put("progress", progress(0, 0, 0, 3));
        cli.script("c1", overviews(waiting, waiting, overview()));
        cli.assertResult(0, "All partitions are available", cli.run("recover", "--lost", "w2", "--yes"));
        assertEquals(List.of("POST /v1/recover {\"lost\":[\"w2\"],\"confirm\":\"the-id\"}"), cli.commands("c1"));
        cli.assertResult(2, "Unknown name 'w2'", cli.run("start", "w2"));
        cli.assertResult(0, "Deleted the database of w2", cli.run("replace", "w2", "-d"));
        cli.assertResult(0, "w2   ready", cli.run("status"));
    }
}
