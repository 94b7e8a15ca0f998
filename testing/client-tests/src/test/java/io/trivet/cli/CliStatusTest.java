package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands that describe a cluster, with scripted responses. */
@Timeout(120)
class CliStatusTest {
    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final HttpServer server = CliRun.RUNTIME
            .vertx()
            .createHttpServer()
            .requestHandler(request -> request.response()
                    .setStatusCode(answers.containsKey(request.path()) ? 200 : 403)
                    .end(answers.getOrDefault(request.path(), "")))
            .listen(0, "127.0.0.1")
            .await();

    @AfterEach
    void stop() {
        server.close().await();
    }

    private CliRun run(String line) {
        return CliRun.of("http://127.0.0.1:" + server.actualPort(), "", new byte[0], line + " --timeout 30s");
    }

    @Test
    void statusNamesEachNodeThatDoesNotServe() {
        answers.put("/v1/cluster", """
                {"workers": {}, "progress": {"unavailable": 0, "under_replicated": 0}, "nodes": [
                 {"name": "c1", "role": "controller", "status": "UP", "leaving": true},
                 {"name": "c2", "role": "controller", "status": "UP"},
                 {"name": "w1", "role": "worker", "status": "UP", "number": 5, "database": "ok"},
                 {"name": "w2", "role": "worker", "status": "UP", "number": 1, "leaving": true,
                  "database": "shutting down"},
                 {"name": "w3", "role": "worker", "status": "UP", "number": 2, "database": "refused"},
                 {"name": "w4", "role": "worker", "status": "DOWN", "number": 3, "database": "ok", "replicas": 0},
                 {"name": "w5", "role": "worker", "status": "UP"},
                 {"name": "w1", "role": "worker", "status": "DOWN", "number": 0, "replicas": 7}]}""");
        String text = run("status").out();
        assertTrue(text.contains("1 serving, 0 suspect, 1 down, 1 left, 1 without a database, 1 starting\n"), text);
        assertTrue(text.endsWith("""
                Node c1     has left, and waits for its restart
                Node w2     has left, and waits for its restart
                Node w3     cannot use its database: refused
                Node w4     is down
                Node w5     is starting
                Node w1     has a new database; replicas left to refill: 7
                Next step   'trivet doctor' names the cause
                """), text);
    }

    /** The cluster counts no replica as missing in any of these cases. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        HEALTHY  | 8 | "number": 1, "database": "ok", "replicas": 8
        DEGRADED | 8 | "number": 1, "leaving": true, "database": "shutting down", "replicas": 8
        DEGRADED | 4 | "number": 1, "database": "refused", "replicas": 1
        HEALTHY  | 4 | "number": 1, "leaving": true, "database": "shutting down", "replicas": 0
        DEGRADED | 4 | "number": 1, "database": "refused", "replicas": 0, "map_voter": true
        DAMAGED  | 8 | "number": 1, "database": "ok", "replicas": 8, "damage": {"keys_in_doubt": 1}
        DEGRADED | 8 | "version": "a worker that restarts"
        HEALTHY  | 4 | "version": "a new worker"
        DEGRADED | 8 | "number": 1, "database": "ok", "replicas": 8, "catching_up": true, "impairment": "a reason"
        """)
    void theDataIsHealthyOnlyIfAllReplicasServe(String expected, int partitions, String second) {
        answers.put("/v1/cluster", """
                {"partitions": %d, "replicas": 2, "progress": {"unavailable": 0, "under_replicated": 0}, "nodes": [
                 {"name": "w1", "role": "worker", "status": "UP", "number": 0, "database": "ok", "replicas": 8},
                 {"name": "w2", "role": "worker", "status": "UP", %s}]}""".formatted(partitions, second));
        assertEquals(expected, run("status").out().split("\\s+")[1]);
    }

    @Test
    void showsTheVerdictOfTheServerInsteadOfJudging() {
        answers.put("/v1/cluster", """
                {"verdict": {"health": "later", "findings": [{"node": "w1", "summary": "has a new problem"}]},
                 "nodes": [{"name": "w1", "role": "worker", "status": "UP", "number": 0, "database": "ok"}]}""");
        String text = run("status").out();
        assertTrue(text.startsWith("Data        LATER\n"), text);
        assertTrue(text.contains("Node w1     has a new problem\n"), text);
    }

    @Test
    void usageAndQuotasHaveTheSameUnits() {
        answers.put("/v1/kv", "{\"keys\": [], \"history_bytes\": {\"a/b\": 1572864}}");
        answers.put("/v1/quotas", "{\"quotas\": [{\"prefix\": \"a/\", \"bytes\": 1572864}]}");
        assertTrue(run("usage").out().contains("1.5 MiB"));
        assertTrue(run("quota list").out().contains("1.5 MiB"));
    }

    @Test
    void aQuotaShowsItsDeletedKeys() {
        answers.put("/v1/quotas", """
                {"quotas": [{"prefix": "a/", "deleted_keys": 1200, "deleted_bytes": 2048},
                            {"prefix": "b/", "deleted_keys": 1, "deleted_bytes": 20}]}""");
        String table = run("quota list").out();
        assertTrue(table.contains("2 KiB in 1,200 keys") && table.contains("20 B in 1 key "), table);
    }

    @Test
    void aReportNeedsOnlyOneNode() {
        run("report").exits(5);
        answers.put("/v1/report", "{\"name\": \"w1\"}");
        JsonObject report = run("report").json();
        assertEquals(Set.of("w1"), report.getJsonObject("nodes").fieldNames());
        assertEquals(
                Set.of("cluster", "diagnosis"), report.getJsonObject("missing").fieldNames());
    }

    @Test
    void aReportDoesNotFollowAUrlWithAnotherScheme() {
        answers.put("/v1/report", "{\"name\": \"w1\"}");
        answers.put("/v1/cluster", "{\"nodes\": [{\"url\": \"https://w2\"}, {\"url\": \"\"}]}");
        String reason = run("report").json().getJsonObject("missing").getString("https://w2");
        assertEquals("This URL has another scheme than --url.", reason);
    }
}
