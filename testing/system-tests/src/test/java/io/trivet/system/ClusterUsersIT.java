package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.StoredToken;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.cluster.TlsMode;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.attack.SecuredNode;
import io.trivet.system.cluster.HostShell;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.load.UnretriedLoad;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Changes the users of a real cluster with the command line. */
class ClusterUsersIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String TRIVET =
            TestRun.INSTALLATION.resolve("bin/trivet").toString();

    private Path data;
    private List<SecuredNode> nodes;
    private HostShell shell;

    @Test
    void everyNodeFollowsTheUsersAndKeepsThemAlone() throws IOException {
        try (ClusterFixture fixture = new ClusterFixture(0, 3, Path.of("target", "users-logs"))) {
            fixture.run(() -> {
                start(fixture.cluster());
                String former = addUser("former", "--file=" + data.resolve("users.json"));
                CompletableFuture<String> concurrent =
                        CompletableFuture.supplyAsync(() -> addUser("other", "--cluster"));
                String shop = addUser("shop", "--cluster");
                awaitStatus(200, concurrent.join());
                shell.run(TRIVET, "users", "remove", "former", "--cluster", "--yes");
                awaitStatus(401, former);
                revokeAndRestore(shop);
                Waits.within(LIMIT).untilAsserted(() -> {
                    assertTrue(shell.run(TRIVET, "usage").contains("(total)"));
                    assertTrue(shell.run(TRIVET, "top").contains("127.0.0.1"));
                });

                Waits.awaitThat(() -> nodes.stream()
                        .anyMatch(node -> node.read(SecuredNode.AUDIT_FILE).contains("\"users\":\"former\"")));
                restartAloneAndRecover(fixture.cluster(), shop, former);
            });
        }
    }

    private void restartAloneAndRecover(LocalTestCluster cluster, String valid, String removed) {
        String status = shell.run(TRIVET, "status", "-o", "json");
        String id = new JsonObject(status.substring(status.indexOf('{'))).getString("cluster_id");
        cluster.kill(List.of("w1", "w2", "w3"));
        nodes = nodes.subList(2, 3);
        // The worker becomes ready only after the recovery.
        CompletableFuture<Void> started = CompletableFuture.runAsync(() -> cluster.start(List.of("w3")));
        awaitStatus(200, valid);
        awaitStatus(401, removed);

        cluster.retry(LIMIT, () -> shell.run(TRIVET, "recover", "w1", "w2", "--confirm", id));
        TimedWait.join(LIMIT, started);
        addUser("later", "--cluster");
        awaitStatus(200, valid);
        awaitStatus(401, removed);
    }

    private void start(LocalTestCluster cluster) throws IOException {
        data = cluster.data();
        nodes = SecuredNode.allOf(cluster);
        LocalCliDriver.addSettings(data, JsonObject.of("AUDIT_FILE", SecuredNode.AUDIT_FILE));
        cluster.start(TlsMode.ALL);
        shell = new HostShell(
                Map.of(
                        "TRIVET_URL",
                        "https://127.0.0.1:" + nodes.get(2).node().port(),
                        "TRIVET_CACERT",
                        data.resolve("certs/ca.crt").toString(),
                        "TRIVET_TOKEN",
                        Files.readString(data.resolve("token")).strip()),
                UnretriedLoad.TIMEOUT);
    }

    private void revokeAndRestore(String token) {
        String backup = data.resolve("users.backup").toString();
        shell.run(TRIVET, "backup", "--users", "--to", backup);
        shell.run(
                TRIVET,
                "users",
                "revoke",
                "shop",
                StoredToken.of(token, Instant.MAX).id(),
                "--cluster");
        awaitStatus(401, token);
        AssertionError refused =
                assertThrows(AssertionError.class, () -> shell.run(TRIVET, "restore", backup, "--users"));
        assertTrue(refused.getMessage().contains("has other users"), refused::getMessage);
        shell.run(TRIVET, "restore", backup, "--users", "--existing", "overwrite", "--yes");
        awaitStatus(200, token);
    }

    private String addUser(String name, String place) {
        String token = shell.run(TRIVET, "users", "add", name, "--role=client", "--timeout=20s", place)
                .lines()
                .filter(line -> line.startsWith("trivet_"))
                .findFirst()
                .orElseThrow();
        awaitStatus(200, token);
        return token;
    }

    private void awaitStatus(int status, String token) {
        HttpAccess access = HttpAccess.of(Optional.of(data.resolve("certs/ca.crt")), Optional.of(token));
        Waits.within(LIMIT)
                .ignoreException(UncheckedIOException.class)
                .untilAsserted(() -> nodes.forEach(each -> assertEquals(
                        status,
                        each.status(access, "GET /v1/whoami"),
                        each.node().name())));
    }
}
