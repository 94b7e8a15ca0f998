package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.cluster.TlsMode;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.attack.SecuredNode;
import io.trivet.system.backup.ShellRun;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.upgrade.UnretriedCalls;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks histories and the undo on a cluster with users, an audit log and Consul's API. */
class UndoIT {

    /** Even the short form needs several pages. */
    private static final int MANY_KEYS = TestRun.SHORT ? 2_500 : 10_000;

    private static final int CONSUL_PORT_OFFSET = 500;

    private ClusterFixture fixture;
    private LocalTestCluster cluster;
    private Map<String, String> environment;
    private NodeUnderTest w1;
    private NodeUnderTest consul;
    private UnretriedCalls operator;
    private UnretriedCalls ann;

    @TempDir
    private Path directory;

    @Test
    void recordsAndUndoesChanges() throws IOException {
        try (ClusterFixture started = new ClusterFixture(0, 3, Path.of("target", "undo-logs"))) {
            fixture = started;
            cluster = fixture.cluster();
            fixture.run(() -> {
                start();
                recordTheAuthorThroughEveryApi();
                checkPermissions();
                leaveLocksAlone();
                keepWhileANodeIsPaused();
                reviveManyKeys();
            });
        }
    }

    private void start() throws IOException {
        LocalCliDriver.addSettings(cluster.data(), JsonObject.of("AUDIT_FILE", SecuredNode.AUDIT_FILE));
        cluster.start(TlsMode.ALL, "--consul");
        w1 = cluster.node("w1");
        consul = new NodeUnderTest("w1", w1.port() + CONSUL_PORT_OFFSET);
        Path authority = cluster.data().resolve("certs/ca.crt");
        environment = Map.of(
                "TRIVET_URL", "https://127.0.0.1:" + w1.port(),
                "TRIVET_CACERT", authority.toString(),
                "TRIVET_TOKEN",
                        Files.readString(cluster.data().resolve("token")).strip());
        String token = trivet("users add ann --cluster --role client --read app/ --write app/ann/")
                .output();
        operator = callsWith(authority, environment.get("TRIVET_TOKEN"));
        ann = callsWith(authority, token.strip());
        Waits.awaitInCluster(() -> ann.send(w1, "GET /v1/whoami").status() == 200);
        trivet("history keep app/").exits(0);
    }

    private UnretriedCalls callsWith(Path authority, String token) {
        return new UnretriedCalls(fixture.loop().vertx(), HttpAccess.of(Optional.of(authority), Optional.of(token)));
    }

    private ShellRun trivet(String arguments) throws IOException {
        return new ShellRun("trivet " + arguments + " --timeout 30s", directory, environment);
    }

    private void recordTheAuthorThroughEveryApi() throws IOException {
        String increment = " {'operations':[{'op':'increment','key':'app/ann/n','by':1}]}";
        ann.expect(201, w1, "PUT /v1/kv/app/ann/n 1");
        ann.expect(200, w1, "PUT /kv/app%2Fann%2Fn {'value':2}");
        ann.expect(200, w1, "PUT /api/kv/app%2Fann%2Fn 3");
        ann.expect(200, w1, "POST /v1/batch" + increment);
        ann.expect(200, w1, "POST /v1/txn" + increment);
        ann.expect(200, consul, "PUT /v1/kv/app/ann/n 6");
        ann.expect(200, consul, "PUT /v1/txn [{'KV':{'Verb':'set','Key':'app/ann/n','Value':'Nw=='}}]");
        ann.expect(200, consul, "DELETE /v1/kv/app/ann/?recurse");
        ann.expect(201, w1, "PUT /v1/kv/app/ann/n 8");
        ann.expect(200, w1, "DELETE /v1/kv?prefix=app/ann/");
        List<String> changes = new ArrayList<>();
        for (Object each : trivet("history app/ann/n -o json").json().getJsonArray("versions")) {
            JsonObject version = (JsonObject) each;
            assertEquals("ann", version.getString("user"), version::encode);
            changes.add(0, version.getJsonObject("value", JsonObject.of()).getString("text", "deleted"));
        }
        assertEquals("1 2 3 4 5 6 7 deleted 8 deleted", String.join(" ", changes));
    }

    private void checkPermissions() throws IOException {
        ann.expect(200, w1, "GET /v1/history/app/other");
        ann.expect(403, w1, "GET /v1/history/secret");
        ann.expect(403, w1, "GET /v1/undo?key=secret");
        ann.expect(403, w1, "POST /v1/txn {'operations':[{'op':'revert','key':'app/other','from':1,'to':0}]}");
        ann.expect(403, w1, "DELETE /v1/history-rules?prefix=app/");
        ann.expect(403, w1, "DELETE /v1/history/app/ann/n");
        trivet("history erase --yes app/ann/n --load-balancer").exits(0);
        assertFalse(ann.expect(200, w1, "GET /v1/history/app/ann/n").text().contains("value"));
        SecuredNode node = SecuredNode.allOf(cluster).get(0);
        Waits.awaitThat(() -> node.read(SecuredNode.AUDIT_FILE)
                .lines()
                .anyMatch(line -> line.matches(".*\"user\".*/v1/history/.*app/ann/n.*\"status\":200.*")));
    }

    private void leaveLocksAlone() throws IOException {
        String session = ann.expect(200, consul, "PUT /v1/session/create {'TTL':'1h'}")
                .json()
                .getString("ID");
        ann.expect(200, w1, "POST /v1/locks/former?prefix=app/ann/&lease=1h");
        ann.expect(200, consul, "PUT /v1/kv/app/ann/resigned?acquire=" + session + " me");
        Instant time = Instant.now();
        trivet("delete --yes app/ann/former").exits(0);
        ann.expect(200, consul, "PUT /v1/kv/app/ann/resigned?release=" + session + " nobody");
        ann.expect(200, w1, "POST /v1/locks/held?prefix=app/ann/&lease=1h");
        ann.expect(200, consul, "PUT /v1/kv/app/ann/leader?acquire=" + session + " me");
        String before = trivet("list app/ -o json").output();
        trivet("undo --yes --prefix app/ --to " + time).exits(4).says("Skipped, so not undone: app/ann/leader");
        assertEquals(before, trivet("list app/ -o json").output());
    }

    /** An existing rule can change, but a new one must wait (rule new-history-needs-all-replicas). */
    private void keepWhileANodeIsPaused() throws IOException {
        cluster.pause(List.of("w3"));
        // Only a request that comes before the worker counts as down stores the rule.
        String problem = operator.expect(504, w1, "PUT /v1/history-rules?prefix=many/&timeout=5s")
                .text();
        assertTrue(problem.contains("The new rule for 'many/' needs all workers"), problem);
        cluster.unpause(List.of("w3"));
        trivet("history keep many/").exits(0);
        cluster.pause(List.of("w3"));
        trivet("history keep app/ --versions 20").exits(0);
        cluster.unpause(List.of("w3"));
    }

    /** The keys go through the node that was paused. Another node is paused during the second undo. */
    private void reviveManyKeys() throws IOException {
        JsonArray keys = new JsonArray();
        IntStream.range(0, MANY_KEYS)
                .forEach(i -> keys.add(JsonObject.of("key", "" + i, "type", "text/plain", "text", "value " + i)));
        Files.writeString(directory.resolve("keys.json"), keys.encode());
        trivet("import --yes many/ <keys.json --load-balancer --url https://127.0.0.1:"
                        + cluster.node("w3").port())
                .exits(0);
        Instant time = Instant.now();
        String good = trivet("list many/ --values").output();
        assertEquals(MANY_KEYS, good.lines().count());
        for (boolean pause : TestRun.SHORT ? List.of(false) : List.of(false, true)) {
            trivet("delete --yes --prefix many/").exits(0);
            Instant start = Instant.now();
            ShellRun undo = trivet("undo --yes --prefix many/ --to " + time).awaitMessage(" of " + MANY_KEYS);
            if (pause) {
                cluster.pause(List.of("w2"));
            }
            undo.exits(0).says("Changed keys: " + MANY_KEYS);
            fixture.log("The undo took %s. A worker was paused: %s.", Duration.between(start, Instant.now()), pause);
            assertEquals(good, trivet("list many/ --values").output());
        }
    }
}
