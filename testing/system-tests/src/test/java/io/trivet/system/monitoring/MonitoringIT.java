package io.trivet.system.monitoring;

import static io.trivet.system.monitoring.PrometheusServer.objects;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.TlsMode;
import io.trivet.support.LocalHttpClient;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.HostShell;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Breaks and repairs a secured cluster, while a real Prometheus watches it with a viewer's token. */
class MonitoringIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String OUTAGE_ALERTS = "ALERTS{alertname=~'Trivet(NoQuorum|UnderReplicated|DatabaseDown)'%s}";

    private final ProgressLog progress = new ProgressLog();

    @AutoClose
    private final ClientEventLoop loop = new ClientEventLoop();

    private LocalTestCluster cluster;
    private PrometheusServer prometheus;
    private LocalHttpClient client;
    private int keys;

    @BeforeAll
    static void needsPrometheus() {
        PrometheusServer.assumeInstalled("prometheus");
    }

    @Test
    void alertsFireOnlyWhileTheClusterIsBroken(@TempDir Path directory) throws IOException {
        try (LocalTestCluster nodes = new LocalTestCluster(1, 3)) {
            cluster = nodes;
            String token = startCluster();
            Path authority = cluster.data().resolve("certs/ca.crt");
            try (PrometheusServer server =
                    new PrometheusServer(loop.vertx(), directory, cluster.nodes(), authority, token)) {
                prometheus = server;
                prometheus.awaitReady();
                awaitPurgesWithoutAlerts();
                awaitResults(
                        "seeing the new token", "count(trivet_token_expiry_timestamp_seconds{user='prometheus'}) == 4");
                awaitDataForTheDashboard();
                breakAndRepair();
                prometheus.assertRulesAreHealthy();
            } catch (AssertionError failed) {
                cluster.saveDiagnostics(Path.of("target", "monitoring-logs"));
                throw failed;
            }
        }
    }

    /** Returns the token of a new viewer. */
    private String startCluster() {
        JsonObject worker = JsonObject.of(
                "PURGE_AFTER", "1s", "POSTGRES_DISK", cluster.data().toString());
        LocalCliDriver.addSettings(cluster.data(), JsonObject.of("w1", worker, "w2", worker, "w3", worker));
        cluster.start(TlsMode.ALL);
        client = new LocalHttpClient(
                loop.vertx(),
                Duration.ofSeconds(20),
                1,
                LocalCluster.findAccess(cluster.data(), port()).orElseThrow());
        progress.log("The cluster is ready.");
        String trivet = TestRun.INSTALLATION.resolve("bin/trivet").toString();
        String users = "--file=" + cluster.data().resolve("users.json");
        return new HostShell(Map.of(), LIMIT)
                .run(trivet, "users", "add", "prometheus", "--role=viewer", users)
                .lines()
                .filter(line -> line.startsWith("trivet_"))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Awaits 10 s with purges, but without failovers and without alerts, not even pending ones. It does not insist on
     * the first 10 s, because a busy machine can really stall a node.
     */
    private void awaitPurgesWithoutAlerts() {
        File disk = cluster.data().toFile();
        boolean diskIsFull = disk.getUsableSpace() < disk.getTotalSpace() / 5;
        String alerts =
                "count_over_time(ALERTS{alertname!='%s'}[10s])".formatted(diskIsFull ? "TrivetDiskNearlyFull" : "");
        TimedWait.until("purging on a healthy cluster", LIMIT, () -> {
            writeAndDeleteAKey();
            return findEmpty(
                            "count(up offset 10s == 1) == 4",
                            "sum(increase(trivet_rows_purged_total[8s])) > 0",
                            "sum(increase(trivet_failovers_total[10s])) == 0")
                    .or(() -> Optional.of(prometheus.query(alerts))
                            .filter(found -> !found.isEmpty())
                            .map(found -> "Alerts: " + found));
        });
        progress.log("Wrote and deleted %d keys. Tombstones are purged, and no alert is pending.", keys);
    }

    private void writeAndDeleteAKey() {
        String path = "/v1/kv/key-" + keys++;
        Waits.await(client.put(port(), path, Buffer.buffer("value")));
        Waits.await(
                client.send(port(), new LocalHttpClient.Request(HttpMethod.DELETE, path, Map.of(), Buffer.buffer())));
    }

    private void awaitDataForTheDashboard() throws IOException {
        JsonObject dashboard =
                new JsonObject(Files.readString(PrometheusServer.FILES.resolve("dashboards/trivet.json")));
        List<String> queries = objects(dashboard, "panels").stream()
                .flatMap(panel -> objects(panel, "targets").stream())
                .map(target -> target.getString("expr")
                        .replace("$__rate_interval", "1m")
                        .replace("$namespace", ".*")
                        .replace("$job", "trivet"))
                // This cluster has no linked sites.
                .filter(query -> !query.contains("trivet_site_"))
                // The panel of refusals hides its zeros, and a healthy cluster may refuse nothing.
                .map(query -> query.replaceFirst(" > 0$", ""))
                // This comparison drops NaN, which Grafana shows as a gap.
                .map(query -> "(" + query + ") >= 0")
                .toList();
        awaitResults("querying the dashboard", queries.toArray(String[]::new));
        progress.log("All %d queries of the dashboard return data.", queries.size());
    }

    private void awaitResults(String what, String... queries) {
        TimedWait.until(what, LIMIT, () -> findEmpty(queries));
    }

    private Optional<String> findEmpty(String... queries) {
        return Stream.of(queries)
                .filter(query -> prometheus.query(query).isEmpty())
                .findFirst()
                .map(query -> "No result for " + query);
    }

    private void breakAndRepair() {
        cluster.kill(List.of("pg1"));
        awaitFiring("TrivetUnderReplicated", "TrivetDatabaseDown w1");
        awaitResults("counting the failovers", "sum(increase(trivet_failovers_total[1m])) > 0");

        cluster.kill(List.of("c1", "pg2", "pg3"));
        awaitFiring(
                "TrivetNoQuorum",
                "TrivetUnderReplicated",
                "TrivetDatabaseDown w1",
                "TrivetDatabaseDown w2",
                "TrivetDatabaseDown w3");
        awaitResults(
                "counting without any database or controller",
                "count(trivet_partitions_unavailable == trivet_partitions) == 3",
                "ALERTS{alertname='TrivetNodeDown', alertstate='firing'}");
        JsonObject overview = Waits.await(client.getJson(port(), "/v1/cluster"));
        assertEquals(
                overview.getInteger("partitions"),
                overview.getJsonObject("progress").getInteger("unavailable"));
        assertTrue(overview.containsKey("unavailable_because"));
        assertEquals(
                503,
                Waits.await(client.put(port(), "/v1/kv/plum", Buffer.buffer("ripe")))
                        .status());

        cluster.start(List.of("pg1", "pg2", "pg3"));
        awaitResults(
                "repairing the cluster",
                "count(trivet_store_up == 1) == 3",
                "absent(" + OUTAGE_ALERTS.formatted("") + ")");
        progress.log("The alerts have ended.");
    }

    private void awaitFiring(String... expected) {
        TimedWait.until("waiting for " + List.of(expected), LIMIT, () -> {
            Set<String> firing = prometheus.query(OUTAGE_ALERTS.formatted(", alertstate='firing'")).stream()
                    .map(series -> series.getJsonObject("metric"))
                    .map(labels -> (labels.getString("alertname") + " " + labels.getString("node", "")).strip())
                    .collect(Collectors.toSet());
            return firing.equals(Set.of(expected)) ? Optional.empty() : Optional.of("Firing: " + firing);
        });
        progress.log("Firing: %s.", List.of(expected));
    }

    private int port() {
        return cluster.node("w1").port();
    }
}
