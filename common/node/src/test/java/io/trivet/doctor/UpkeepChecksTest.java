package io.trivet.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.auth.User;
import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.NodeStatus;
import io.trivet.server.ServerSettings;
import io.trivet.settings.Configuration;
import io.trivet.telemetry.Metrics;
import io.trivet.transport.message.NodeFacts;
import io.trivet.transport.message.NodeInventory;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Examines the gauges and settings of two nodes with both roles, on 31 January 1970. */
final class UpkeepChecksTest {
    private static final long DAY = 86_400;
    private static final long NOW = 30 * DAY;

    private final Node w1 = new Node("w1");
    private final Node w2 = new Node("w2");

    private static final class Node {
        final Metrics metrics;
        final JsonObject settings;
        final NodeStatus.Node node;
        DiskLevel disk = DiskLevel.OK;
        String usersFile = "";
        long uptimeMillis;

        Node(String name) {
            metrics = new Metrics(name);
            settings = JsonObject.of("NAME", name);
            node = new NodeStatus.Node(name, OptionalInt.empty(), "", "", Release.OWN);
        }

        NodeStatus status() {
            return new NodeStatus(
                    node,
                    NodeStatus.Role.WORKER,
                    NodeHealth.UP,
                    0,
                    NodeStatus.Stats.UNKNOWN,
                    true,
                    false,
                    "",
                    disk,
                    DamageReport.NONE);
        }

        void gauge(String name, double value, String... labels) {
            metrics.gauge(name, "", () -> value, labels);
        }

        NodeInventory inventory() {
            Configuration parsed = Configuration.read(settings, Map.of(), ServerSettings.groupsWith());
            return new InventorySource(
                            metrics, LimitRegistry.unread(), InventorySource.sharedSettings(parsed), () -> usersFile)
                    .take(uptimeMillis, true, Map.of());
        }
    }

    @Test
    void onlyALastingSplitOfHazelcastIsReported() {
        w1.gauge(InventorySource.SPLIT, 59);
        w2.gauge(InventorySource.SPLIT, 60);

        assertReports(
                "network",
                "PROBLEM Requests get no answer from w1 to w2, w2 to w1.",
                "WARNING For over a minute, Hazelcast on w2 has not listed all nodes that are up.");
    }

    /** Expects these findings, or else this summary. */
    private void assertReports(String name, String... expected) {
        NodeFacts facts = new NodeFacts(List.of(), Optional.empty(), "");
        Examination found = new Examination(
                "w1",
                List.of(w1.status(), w2.status()),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(Map.of("w1", facts, "w2", facts)),
                Optional.empty(),
                new TreeMap<>(Map.of("w1", w1.inventory(), "w2", w2.inventory())),
                List.of(),
                Map.of(),
                List.of(),
                NOW);
        CheckResult check = new Diagnosis(found, User.ANONYMOUS)
                .checks().stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        List<String> findings = check.findings().stream()
                .map(finding -> finding.status() + " " + finding.what())
                .toList();
        assertEquals(
                List.of(expected), findings.isEmpty() ? List.of(check.status() + " " + check.summary()) : findings);
    }

    @Test
    void countsBothRoles() {
        assertReports("nodes", "OK 2 workers answer. A controller runs in each worker.");
    }

    @Test
    void findsExpiringCertificates() {
        w1.gauge(InventorySource.CERTIFICATE, NOW + 15 * DAY, "kind", "authority", "setting", "HTTP_CERTS");
        w1.gauge(InventorySource.CERTIFICATE, NOW + 2 * DAY, "kind", "node", "setting", "HTTP_CERTS");
        w2.gauge(InventorySource.CERTIFICATE, NOW - DAY, "kind", "node", "setting", "CLUSTER_CERTS");
        assertReports(
                "certificates",
                "PROBLEM The node certificate in CLUSTER_CERTS of w2 expired at 1970-01-30T00:00:00Z.",
                "WARNING The node certificate in HTTP_CERTS of w1 expires at 1970-02-02T00:00:00Z.");
    }

    @Test
    void findsExpiringTokens() {
        w1.gauge(InventorySource.TOKEN, NOW - 15 * DAY, "user", "shop", "token_id", "a");
        w1.gauge(InventorySource.TOKEN, Instant.MAX.getEpochSecond(), "user", "shop", "token_id", "b");
        assertReports("tokens", "OK The token b of the user shop expires at +1000000000-12-31T23:59:59Z.");
        w1.gauge(InventorySource.TOKEN, NOW + DAY, "user", "shop", "token_id", "c");
        assertReports("tokens", "WARNING The token c of the user shop expires at 1970-02-01T00:00:00Z.");
    }

    @Test
    void theNewestBackupOfAllNodesCounts() {
        w1.uptimeMillis = 2 * DAY * 1_000;
        assertReports(
                "backups",
                "SKIPPED No node has seen a backup since it started. If the cluster is new, run \"trivet backup\"."
                        + " Otherwise, check the age of your stored backups.");
        w2.uptimeMillis = w1.uptimeMillis;
        assertReports("backups", "WARNING No backup is known.");
        w1.gauge(InventorySource.BACKUP, NOW - 2 * DAY);
        assertReports("backups", "WARNING The last known backup ended at 1970-01-29T00:00:00Z.");
        w2.uptimeMillis = 0;
        assertReports(
                "backups",
                "WARNING The last known backup ended at 1970-01-29T00:00:00Z."
                        + " A node that has restarted may have forgotten a newer one.");
        w2.gauge(InventorySource.BACKUP, NOW - DAY);
        assertReports("backups", "OK The last known backup ended at 1970-01-30T00:00:00Z.");
    }

    @Test
    void findsFullDisks() {
        List.of(w1, w2).forEach(node -> node.gauge(InventorySource.DISK_SIZE, 10_000L << 20));
        w1.gauge(InventorySource.DISK_FREE, 1_400 << 20);
        w2.gauge(InventorySource.DISK_FREE, 100 << 20);
        assertReports(
                "disks",
                "PROBLEM Only 1 % of the disk of w2 is free (100 MiB).",
                "WARNING Only 14 % of the disk of w1 is free (1400 MiB).");

        List.of(w1, w2).forEach(node -> node.disk = DiskLevel.FULL);
        assertReports("disks", "PROBLEM The disk is full on w1, w2.");
    }

    @Test
    void findsCrashes() {
        w1.gauge(InventorySource.CRASHES, 1);
        w2.gauge(InventorySource.CRASHES, 3);
        assertReports(
                "databases",
                "PROBLEM The PostgreSQL of w2 has crashed 3 times in the last 10 minutes.",
                "WARNING The PostgreSQL of w1 has crashed 1 time in the last 10 minutes.");
    }

    @Test
    void comparesValuesWithoutRevealingSecrets() {
        w1.settings.put("REPLACE_AFTER", "300s");
        assertReports("configuration", "OK The shared settings and files are the same.");
        w2.settings.put("EVICT_AFTER", "9s");
        w2.usersFile = "secret";
        assertReports(
                "configuration",
                "WARNING EVICT_AFTER differs: 5s on w1; 9s on w2.",
                "WARNING The content of USERS_FILE differs: one version on w1; one version on w2.");
        assertFalse(w2.inventory().toString().contains("secret"));
    }
}
