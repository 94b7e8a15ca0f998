package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.StoredToken;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.cluster.TlsMode;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.attack.NodeAttacks;
import io.trivet.system.attack.SecuredNode;
import io.trivet.system.cluster.HostShell;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.load.OpenWatch;
import io.trivet.system.load.UnretriedLoad;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Secures a real cluster, attacks it, and renews its certificates and tokens. Its clients never retry, and no request
 * may fail.
 */
class SecurityIT {
    private static final HostShell SHELL = new HostShell(Map.of(), UnretriedLoad.TIMEOUT);
    private static final String TRIVET =
            TestRun.INSTALLATION.resolve("bin/trivet").toString();
    private static final String EARLY_KEY = "/v1/kv/shop/early";
    private static final List<String> DATA_REQUESTS = List.of(
            "GET " + EARLY_KEY,
            "PUT " + EARLY_KEY,
            "DELETE " + EARLY_KEY,
            "GET /v1/kv",
            "POST /v1/batch",
            "GET /v1/watch",
            "GET /kv/plum",
            "PUT /kv/plum",
            "GET /api/kv/plum",
            "PUT /api/kv/plum");

    private final List<String> tokens = new ArrayList<>();
    private ClusterFixture fixture;
    private Path data;
    private List<SecuredNode> nodes;
    private HttpAccess operator;
    private UnretriedLoad load;
    private OpenWatch watch;

    @BeforeEach
    void open() throws IOException {
        fixture = new ClusterFixture(Boolean.getBoolean("bothRoles") ? 0 : 1, 3, Path.of("target", "security-logs"));
        data = fixture.cluster().data();
        nodes = SecuredNode.allOf(fixture.cluster());
        JsonObject settings = JsonObject.of("AUDIT_FILE", SecuredNode.AUDIT_FILE, "REQUEST_TIMEOUT", "30s");
        LocalCliDriver.addSettings(data, settings);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void servesEveryRequestThroughAttacksAndRenewals() throws IOException {
        fixture.run(() -> {
            secureClusterWithData();
            String token = issueToken("add", "shop", "--role", "client", "--read", "shop/", "--write", "shop/");
            watch = new OpenWatch(fixture.loop(), nodes.get(0).node(), operator);
            load = new UnretriedLoad(fixture.loop(), access(token));
            fixture.cluster().nodes().forEach(load::start);
            assertServed("Started the clients");

            Waits.awaitInCluster(() -> metricOfEachNode("cluster_hazelcast_members").stream()
                    .allMatch(members -> members == nodes.size()));
            List<Long> joins = metricOfEachNode("cluster_joins_total");
            refuseRequestsWithoutCredentials();
            attack(nodes.get(1));
            renewCertificates();
            rotateToken(token);
            assertEquals(joins, metricOfEachNode("cluster_joins_total"), "a node had to join the cluster again");
            restart(nodes.get(nodes.size() - 1));

            fixture.cluster().nodes().forEach(load::stop);
            load.awaitReportedBy("the watch", watch::versions);
            fixture.log("No request failed: %s. The watch reported %d changes.", load, watch.changes());
            checkLogs();
        });
    }

    private void secureClusterWithData() throws IOException {
        fixture.cluster().start(TlsMode.OFF);
        assertEquals(201, nodes.get(0).status(HttpAccess.PLAIN, "PUT " + EARLY_KEY));
        fixture.cluster().run("down");
        fixture.log(
                "Wrote a key to a plain cluster in %s, and stopped it.",
                fixture.cluster().location());
        fixture.cluster().run("-d", "--secure");
        tokens.add(Files.readString(data.resolve("token")).strip());
        operator = access(tokens.get(0));
        awaitStatus(200, operator);
        fixture.log("Restarted it with --secure. The key is still there.");
    }

    private void refuseRequestsWithoutCredentials() {
        HttpAccess anonymous = access(Optional.empty());
        for (SecuredNode node : nodes) {
            DATA_REQUESTS.forEach(request -> assertEquals(401, node.status(anonymous, request), request));
        }
        assertServed(nodes.size() * DATA_REQUESTS.size() + " requests without credentials got 401");
    }

    private void attack(SecuredNode victim) throws IOException {
        NodeAttacks attacks = new NodeAttacks(victim, operator);
        assertServed(attacks.joinAsForeignNodes() + " foreign nodes could neither join nor send");
        assertServed(attacks.replayAndMutate() + " replayed and mutated recordings delivered nothing");
        assertServed(attacks.holdHalfOpen(load::awaitServed) + " half-open connections on three ports were closed");
    }

    private void renewCertificates() {
        List<BigInteger> before = nodes.stream().map(SecuredNode::storedSerial).toList();
        SHELL.run(
                TRIVET,
                "certs",
                "renew",
                "--new-keys",
                "--out",
                data.resolve("certs").toString());
        for (SecuredNode node : nodes) {
            assertFalse(before.contains(node.storedSerial()), "the certificate was not renewed");
            awaitStoredCertificate(node);
        }
        assertServed("All ports of all nodes present renewed certificates");
    }

    private static void awaitStoredCertificate(SecuredNode node) {
        TimedWait.until(
                "waiting for the renewed certificate",
                UnretriedLoad.TIMEOUT,
                () -> node.ports().stream()
                        .filter(port -> !node.presentedSerial(port).equals(node.storedSerial()))
                        .map(port -> "Port " + port + " presents another serial number.")
                        .findFirst());
    }

    private void rotateToken(String old) {
        load.switchTo(access(issueToken("token", "shop")));
        runUsersCommand("revoke", "shop", StoredToken.of(old, Instant.now()).id());
        awaitStatus(401, access(old));
        assertServed("The clients use a new token, and the old token gets 401");
    }

    private void restart(SecuredNode worker) {
        load.stop(worker.node());
        // A kill would lose the audit lines that are still queued.
        awaitAuditedWrites();
        fixture.cluster().killDirectly(worker.node().name());
        fixture.cluster().run("start", worker.node().name());
        awaitStoredCertificate(worker);
        load.start(worker.node());
        assertServed("A killed worker has joined again with its renewed certificate");
    }

    private void checkLogs() {
        awaitAuditedWrites();
        assertEquals(load.writesByKey(), auditedWrites());
        for (SecuredNode node : nodes) {
            String refusals = SecuredNode.AUDIT_FILE + ".anonymous";
            assertTrue(node.read(refusals).contains("\"status\":401"), "the refusals are missing");
            for (String file : List.of("log", SecuredNode.AUDIT_FILE, refusals)) {
                String text = node.read(file);
                assertFalse(tokens.stream().anyMatch(text::contains), "a token is in " + file + " of " + node);
                assertFalse(text.contains(UnretriedLoad.VALUE_PREFIX), "a value is in " + file + " of " + node);
            }
        }
        fixture.log(
                "The audit logs have one line for each of the %d writes. No log has a token or a value.",
                load.writesByKey().values().stream().reduce(0, Integer::sum));
    }

    private void awaitAuditedWrites() {
        load.awaitReportedBy("the audit log", this::auditedWrites);
    }

    private Map<String, Integer> auditedWrites() {
        return nodes.stream()
                .map(node -> node.read(SecuredNode.AUDIT_FILE))
                // The node may be writing the last line.
                .flatMap(text -> text.substring(0, text.lastIndexOf('\n') + 1).lines())
                .map(JsonObject::new)
                .filter(line -> line.getString("audit").equals("write")
                        && line.getString("user").equals("shop"))
                .collect(Collectors.toMap(line -> line.getString("key"), line -> 1, Integer::sum));
    }

    private void assertServed(String event) {
        load.awaitServed();
        load.awaitReportedBy("the watch", watch::versions);
        fixture.log("%s. Responses so far: %s.", event, load);
    }

    /** Returns the new token once every node accepts it. */
    private String issueToken(String... arguments) {
        String token = runUsersCommand(arguments)
                .lines()
                .filter(line -> line.startsWith("trivet_"))
                .findFirst()
                .orElseThrow();
        tokens.add(token);
        awaitStatus(200, access(token));
        return token;
    }

    private String runUsersCommand(String... arguments) {
        return SHELL.run(
                Stream.concat(Stream.of(TRIVET, "users", "--file=" + data.resolve("users.json")), Stream.of(arguments))
                        .toList());
    }

    private void awaitStatus(int status, HttpAccess access) {
        TimedWait.until(
                "waiting for status " + status,
                UnretriedLoad.TIMEOUT,
                () -> nodes.stream()
                        .filter(each -> each.status(access, "GET " + EARLY_KEY) != status)
                        .map(each -> each.node() + " responds with another status.")
                        .findFirst());
    }

    private List<Long> metricOfEachNode(String name) {
        return nodes.stream().map(node -> node.metric(operator, name)).toList();
    }

    private HttpAccess access(String token) {
        return access(Optional.of(token));
    }

    private HttpAccess access(Optional<String> token) {
        return HttpAccess.of(Optional.of(data.resolve("certs/ca.crt")), token);
    }
}
