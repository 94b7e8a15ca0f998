package io.trivet.local;

import static io.trivet.local.ScriptedStubNode.overview;
import static io.trivet.local.ScriptedStubNode.overviews;
import static io.trivet.local.ScriptedStubNode.problem;
import static io.trivet.local.ScriptedStubNode.progress;
import static io.trivet.local.ScriptedStubNode.worker;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.Waits;
import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ManagedProcess;
import io.trivet.local.tools.Cancellation;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests add, remove and replace with stub nodes and real PostgreSQL servers. */
class AddRemoveWorkersIT {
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

    @BeforeEach
    void reset() {
        cli.script("c1", new JsonObject());
        cli.takeOutput();
    }

    /** Adds a worker and returns its number. */
    private static int addWorker() {
        int next = ClusterDirectory.at(cli.data).readSpec().workers().next();
        cli.assertResult(0, "Added w" + next, cli.run("add"));
        return next;
    }

    private static void assertGone(int number) {
        List<String> names =
                cli.cluster().processes().stream().map(ManagedProcess::name).toList();
        for (String each : List.of("w" + number, "pg" + number)) {
            assertFalse(names.contains(each), each);
            assertFalse(Files.exists(cli.data.resolve(each)), each);
        }
    }

    @Test
    void addsAWorkerAndRemovesItWithItsFiles() {
        cli.assertResult(2, "takes no names", cli.run("add", "w4"));
        cli.assertResult(2, "add 1 to 9 workers", cli.run("add", "-n", "0"));
        int number = addWorker();
        String name = "w" + number;
        cli.assertResult(0, name + "   ready", cli.run("status"));
        cli.script("c1", overviews(overview(worker(name, 2, "UP", 4)), overview(worker(name, 2, "UP", 0))));
        cli.assertResult(0, "Removed " + name, cli.run("remove", "--yes", name));
        assertEquals(List.of("POST /v1/workers/" + name + "/drain", "DELETE /v1/workers/" + name), cli.commands("c1"));
        assertGone(number);
        assertEquals(
                number + 1, ClusterDirectory.at(cli.data).readSpec().workers().next(), "numbers are not reused");
    }

    @Test
    void removesADeadWorkerWithoutDraining() {
        int number = addWorker();
        String name = "w" + number;
        String command = "DELETE /v1/workers/" + name;
        assertEquals(0, cli.run("kill", name, "pg" + number));
        JsonObject down = worker(name, 2, "DOWN", 4);
        cli.script("c1", overviews(overview(down).put("progress", progress(0, 0, 0, 1))));
        String output = cli.assertResult(1, "may need its data", cli.run("remove", "--yes", name));
        assertTrue(output.contains("deploy/trivet recover " + name + " --url http://127.0.0.1:" + cli.port), output);

        JsonObject refused = new JsonObject().put(command, problem(409, "command-refused", "It is not down."));
        cli.script("c1", overviews(overview(down)).put("answers", refused));
        cli.assertResult(1, "It is not down.", cli.run("remove", "--yes", name));
        assertEquals(2, cli.commands("c1").size(), "retried, because the failure may be undetected");
        assertTrue(Files.exists(cli.data.resolve("pg" + number)));

        cli.script("c1", overviews(overview(down)));
        cli.assertResult(0, "Removed " + name, cli.run("remove", "--yes", name));
        assertEquals(List.of(command), cli.commands("c1"));
        assertGone(number);
    }

    /** Running controllers keep their replica count, and the third worker may be removed before they restart. */
    @Test
    void raisesTheReplicaCountWhenTheControllerRestarts() {
        ClusterDirectory clusterDirectory = ClusterDirectory.at(cli.data);
        cli.assertResult(0, "enough workers for 3", cli.run("add"));
        assertEquals(0, cli.run("start", "c1"), cli.takeOutput());
        assertEquals(1, clusterDirectory.readSpec().replicas(), "the controller was not restarted");
        assertEquals(0, cli.run("kill", "c1"), cli.takeOutput());
        assertEquals(0, cli.run("start", "c1"), cli.takeOutput());
        assertEquals(3, clusterDirectory.readSpec().replicas());
        cli.assertResult(
                0,
                "Removed w",
                cli.run(
                        "remove",
                        "--yes",
                        "w" + (clusterDirectory.readSpec().workers().next() - 1)));
        assertEquals(3, clusterDirectory.readSpec().replicas(), "the replica count is never lowered");
    }

    @Test
    void otherCommandsRunWhileAReplacementIsNotReady() throws IOException {
        Path settings = Files.writeString(cli.data.resolve("settings.json"), "{\"w2\": {\"UNREADY\": true}}");
        CompletableFuture<Integer> replace = cli.runAsync(new Cancellation(), "replace", "--yes", "-d", "w2");
        Waits.awaitInCluster(() -> cli.hasPrinted(" pg2"));

        Waits.awaitThat(() -> cli.run("start", "w1") == 0);

        assertFalse(replace.isDone());
        assertEquals(0, cli.run("kill", "w2"));
        cli.assertResult(1, "w2 did not start", replace.join());
        Files.delete(settings);
        assertEquals(0, cli.run("start", "w2"));
    }

    @Test
    void replacesAWorkerWithAnEmptyDatabase() {
        JsonObject w1 = worker("w1", 0, "UP", 4);
        JsonObject w2 = worker("w2", 1, "UP", 4);
        cli.script("c1", overviews(overview(worker("w1", 0, "SUSPECT", 4), w2)));
        cli.assertResult(1, "w1 is not healthy (SUSPECT)", cli.run("replace", "--yes", "w2"));
        cli.script("c1", overviews(overview(w1, w2).put("replicas", 1)));
        cli.assertResult(1, "the only replica of its keys", cli.run("replace", "--yes", "w2"));
        cli.assertResult(1, "add --yes", cli.run("replace", "w2"));
        cli.assertResult(2, "one at a time", cli.run("replace", "--yes", "w1", "w2"));

        String password = cli.cluster().postgresOf("w2").orElseThrow().access().password();
        ClusterDirectory directory = ClusterDirectory.at(cli.data);
        directory.writeSpec(directory.readSpec().markRemoved(List.of("w2")));
        JsonObject copying = overview(w1, w2, worker("w2", 7, "UP", 0)).put("progress", progress(4, 0, 4, 0));
        cli.script(
                "c1",
                overviews(
                        overview(w1, w2),
                        overview(w1, w2).put("progress", progress(2, 0, 2, 0)),
                        overview(w1, w2).put("progress", progress(1, 0, 1, 0)),
                        overview(w1, w2),
                        overview(w1, w2),
                        copying,
                        overview(w1, worker("w2", 7, "UP", 4))));
        String output = cli.assertResult(0, "Replicating:", cli.run("replace", "--yes", "w2"));
        assertTrue(output.contains("Copying:") && output.contains("Replaced w2"), output);
        assertNotEquals(
                password, cli.cluster().postgresOf("w2").orElseThrow().access().password());
        cli.assertResult(0, "pg2  ready", cli.run("status"));
    }
}
