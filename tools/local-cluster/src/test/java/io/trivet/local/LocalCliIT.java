package io.trivet.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.tools.HttpAccess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the process commands with stub nodes and real PostgreSQL servers. */
class LocalCliIT {
    private LocalCliFixture cli;

    @BeforeEach
    void open() throws IOException {
        cli = new LocalCliFixture(StubNodeVerticle.class, 2);
    }

    @AfterEach
    void close() throws IOException {
        cli.close();
    }

    private void assertResult(int code, String expected, int actualCode) {
        String output = cli.takeOutput();
        assertEquals(code, actualCode, output);
        assertTrue(output.contains(expected), output);
    }

    private JsonObject settings(String name) throws IOException {
        String url = cli.cluster().process(name).address() + "/settings";
        try (var body = URI.create(url).toURL().openStream()) {
            return new JsonObject(new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void startsAClusterAndFindsItAgain() throws IOException {
        assertResult(0, "The cluster is ready.", cli.up("-d"));
        assertResult(0, "w2   ready", cli.run("status"));
        assertResult(1, "is already running", cli.run("-d"));
        JsonObject before = settings("w2");
        assertSettings(before, settings("c1"));
        assertResult(0, "Stopped the cluster.", cli.run("down"));
        assertFalse(cli.cluster().isAnyRunning());
        assertResult(0, "is not running", cli.run("down"));
        assertResult(1, "w2   down", cli.run("status"));
        assertResult(1, "Cannot add a worker", cli.run("add"));
        assertResult(1, "No node is responding", cli.run("remove", "w2"));

        assertResult(1, "has 2 workers, not 3", cli.run("-d", "--workers", "3"));
        assertResult(0, "The cluster is ready.", cli.run("-d"));
        assertEquals(before, settings("w2"));
    }

    private void assertSettings(JsonObject worker, JsonObject controller) {
        JsonArray seedNodes = new JsonArray()
                .add("127.0.0.1:" + (cli.port + 10_000))
                .add("127.0.0.1:" + (cli.port + 10_001))
                .add("127.0.0.1:" + (cli.port + 10_002));
        assertEquals("w2", worker.getString("NAME"));
        assertEquals(cli.port + 2, worker.getInteger("HTTP_PORT"));
        assertEquals(cli.port + 10_002, worker.getInteger("CLUSTER_PORT"));
        assertEquals(cli.port + 20_002, worker.getInteger("POSTGRES_PORT"));
        assertEquals(32, worker.getString("POSTGRES_PASSWORD").length());
        assertEquals(seedNodes, worker.getJsonArray("SEED_NODES"));
        assertEquals(seedNodes, controller.getJsonArray("SEED_NODES"));
        assertEquals(new JsonArray().add("w1"), controller.getJsonArray("MAP_VOTERS"));
        assertEquals(1, controller.getInteger("REPLICAS"));
        assertEquals(2, controller.getInteger("BOOTSTRAP_WORKERS"));
        assertEquals("0s", controller.getString("REPLACE_AFTER"));
    }

    @Test
    void pausesKillsAndStartsSingleProcesses() throws IOException {
        assertEquals(0, cli.up("-d"), cli.takeOutput());
        assertResult(0, "Killed w1", cli.run("kill", "w1"));
        assertResult(1, "w1 is not running", cli.run("pause", "w1"));
        assertResult(0, "Paused pg2", cli.run("pause", "w2", "pg2"));
        assertEquals(1, cli.run("status"));
        String status = cli.takeOutput();
        assertTrue(status.contains("w1   down") && status.contains("pg1  ready"), status);
        assertTrue(status.contains("w2   paused") && status.contains("pg2  paused"), status);
        assertResult(0, "Resumed pg2", cli.run("unpause", "w2", "pg2"));
        assertResult(0, "Killed pg1", cli.run("kill", "pg1"));
        assertResult(0, " pg1 w1", cli.run("start", "w1"));
        assertResult(0, "c1   ready", cli.run("status"));
        assertEquals(
                503, HttpAccess.PLAIN.open(cli.port + 1, "/v1/leave", 30_000).getResponseCode());
        assertResult(1, " shutdown: this node is shutting down\n", cli.run("status"));
        assertResult(0, "Paused pg1", cli.run("pause", "w1", "pg1"));
        assertResult(0, "Ready.", cli.run("start", "w1"));
        assertResult(0, "pg1  ready", cli.run("status"));
        assertResult(2, "Unknown name 'w3'. This cluster has c1, w1, pg1, w2, pg2", cli.run("kill", "w3"));
        assertEquals(0, cli.run("pause", "w1", "pg1", "c1"), cli.takeOutput());
        assertResult(0, "Stopped the cluster.", cli.run("down"));
        assertFalse(cli.cluster().isAnyRunning());
    }
}
