package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ClusterVerdict;
import io.trivet.core.limit.LimitName;
import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the endpoints that show the state of the node and the cluster. */
class ClusterEndpointsTest {
    private static final HttpTestServer SERVER = new HttpTestServer();

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
        SERVER.cluster.map = Optional.of(FakeAdminCluster.MAP);
        SERVER.cluster.self = FakeAdminCluster.worker(0);
        SERVER.cluster.progress = RebalanceProgress.DONE;
        SERVER.cluster.down = Set.of(3);
        SERVER.cluster.withoutDatabase = Set.of();
        SERVER.backend.ready = true;
    }

    private static JsonObject json(String path) {
        return SERVER.get(path).is(200).has("content-type", "application/json").json();
    }

    @Test
    void showsTheCluster() {
        JsonObject cluster = json("/v1/cluster");
        assertEquals(8, cluster.getInteger("partitions"));
        assertEquals(6, cluster.getInteger("partitions_led"));
        assertEquals(JsonObject.of("up", 3, "suspect", 0, "down", 1, "serving", 3), cluster.getJsonObject("workers"));
        assertEquals(5, cluster.getJsonArray("nodes").size());
        assertEquals("w1", cluster.getString("answered_by"));
        assertEquals("c1", cluster.getString("active_controller"));
        assertFalse(cluster.containsKey("unavailable_because"));
        assertFalse(cluster.containsKey("last_recovery_map_version"));
    }

    @Test
    void aWorkerWithoutADatabaseIsUpButDoesNotServe() {
        SERVER.cluster.withoutDatabase = Set.of(1);
        JsonObject counts = json("/v1/cluster").getJsonObject("workers");
        assertEquals(JsonObject.of("up", 3, "suspect", 0, "down", 1, "serving", 2), counts);
    }

    @Test
    void aClientReachesTheSameVerdictFromTheOtherFields() {
        SERVER.cluster.withoutDatabase = Set.of(1);
        JsonObject cluster = json("/v1/cluster");
        ClusterVerdict sent = ClusterVerdict.of(cluster.getMap());
        assertEquals("degraded", sent.health());

        assertNotNull(cluster.remove("verdict"));
        assertEquals(sent, ClusterVerdict.of(cluster.getMap()));
    }

    @Test
    void theReplicasOfASuspectWorkerCountAsMissing() {
        JsonObject cluster = json("/v1/cluster");
        cluster.remove("verdict");
        JsonObject worker = cluster.getJsonArray("nodes").getJsonObject(1).put("status", "SUSPECT");
        assertEquals(
                worker.getInteger("replicas"),
                ClusterVerdict.of(cluster.getMap()).underReplicated());
    }

    @Test
    void showsRebalanceProgress() {
        assertEquals(0, json("/v1/cluster").getJsonObject("progress").getInteger("seconds_left"));
        SERVER.cluster.progress = new RebalanceProgress(2, 5, 3, 1);
        JsonObject progress = json("/v1/cluster").getJsonObject("progress");
        assertEquals(2, progress.getInteger("moving"));
        assertEquals(5, progress.getInteger("waiting"));
        assertEquals(3, progress.getInteger("under_replicated"));
        assertEquals(1, progress.getInteger("unavailable"));
        assertFalse(progress.containsKey("seconds_left"), "nothing has been done yet");
    }

    @Test
    void explainsUnavailablePartitions() {
        SERVER.cluster.down = Set.of(2, 3);
        String why = json("/v1/cluster").getString("unavailable_because");
        assertTrue(why.startsWith("No quorum for partitions 1, 2, 5, 6: w3, w4 "), why);
        SERVER.cluster.down = Set.of(0, 1);
        why = json("/v1/cluster").getString("unavailable_because");
        assertTrue(why.startsWith("No quorum for partitions 0, 3, 4, 7 and the cluster map:"), why);
    }

    private static List<Integer> partitions(String query) {
        return json("/v1/partitions?" + query).getJsonArray("partitions").stream()
                .map(each -> ((JsonObject) each).getInteger("partition"))
                .toList();
    }

    @Test
    void filtersPartitionsByState() {
        assertEquals(List.of(), partitions("state=moving"));
        assertEquals(List.of(1, 2, 3, 5, 6, 7), partitions("state=under_replicated"));
        assertEquals(List.of(), partitions("state=unavailable"));
        SERVER.cluster.down = Set.of(2, 3);
        assertEquals(List.of(1, 2, 5, 6), partitions("state=unavailable"));
        assertEquals("2", json("/v1/partitions?state=unavailable&limit=2").getString("next"));
        assertEquals(List.of(5, 6), partitions("state=unavailable&limit=2&after=2"));
        assertFalse(json("/v1/partitions?state=unavailable&limit=2&after=2").containsKey("next"));
        WorkerSet next = WorkerSet.of(0, 1, 3);
        SERVER.cluster.map = Optional.of(FakeAdminCluster.MAP.withPartition(
                4, FakeAdminCluster.MAP.config(4).beginChange(next), 0));
        assertEquals(List.of(4), partitions("state=moving"));
        SERVER.get("/v1/partitions?state=lost").problem(400, "malformed-parameter");
    }

    @Test
    void workersAreFoundByNameAndByNumber() {
        assertEquals(4, json("/v1/workers").getJsonArray("workers").size());
        JsonObject worker = json("/v1/workers/w2");
        assertEquals(worker, json("/v1/workers/1"));
        assertEquals(new JsonArray(List.of(0, 1, 3, 4, 5, 7)), worker.getJsonArray("partitions"));
        assertEquals(new JsonArray(List.of(1, 5)), worker.getJsonArray("partitions_led"));
        assertEquals("DOWN", json("/v1/workers/w4").getString("status"));
        assertEquals("ok", worker.getString("database"));
        assertEquals(true, worker.getBoolean("map_voter"));
        assertEquals(false, json("/v1/workers/w4").getBoolean("map_voter"));
        SERVER.get("/v1/workers/c1").problem(404, "no-such-worker");
        SERVER.get("/v1/workers/%zz").problem(404, "no-such-worker");
        SERVER.get("/v1/workers/").problem(404, "no-such-path");
    }

    @Test
    void partitionsComeInPages() {
        JsonObject first = json("/v1/partitions?limit=5");
        assertEquals(5, first.getJsonArray("partitions").size());
        JsonObject second = json("/v1/partitions?limit=5&after=" + first.getString("next"));
        assertEquals(3, second.getJsonArray("partitions").size());
        assertEquals(5, second.getJsonArray("partitions").getJsonObject(0).getInteger("partition"));
        assertTrue(!second.containsKey("next"));
        assertEquals(
                0,
                json("/v1/partitions?after=9999999").getJsonArray("partitions").size());
        SERVER.get("/v1/partitions?after=x").problem(400, "malformed-parameter");
    }

    @Test
    void aKeyIsMappedWhetherOrNotItExists() {
        JsonObject mapping = json("/v1/mapping?key=a/b%20c");
        assertEquals("a/b c", mapping.getString("key"));
        int partition = FakeAdminCluster.MAP.partitionOf("a/b c".getBytes());
        assertEquals(partition, mapping.getInteger("partition"));
        assertEquals("w" + (partition % 4 + 1), mapping.getString("preferred_leader"));
        assertEquals(3, mapping.getJsonArray("replicas").size());
        assertEquals(3, mapping.getJsonObject("addresses").size());
        mapping.put("primary", mapping.remove("preferred_leader"));
        assertEquals(mapping, json("/mapping?key=a/b%20c"));
        assertEquals(mapping, json("/map?key=a/b%20c"));
        SERVER.get("/v1/mapping").problem(400, "malformed-key");
    }

    @Test
    void showsStatusInTheJsonAndTextApis() {
        assertEquals(json("/nodes"), json("/workers"));
        JsonObject node = json("/nodes").getJsonArray("workers").getJsonObject(3);
        assertEquals("DOWN", node.getString("status"));
        assertEquals(9_000, node.getInteger("last_heartbeat_ms"));
        assertEquals(6, node.getInteger("partitions"));
        assertEquals("well", json("/status").getString("store"));
        assertEquals("w1", json("/status").getString("node_id"));
        assertEquals(new JsonObject().put("status", "UP").put("workers_count", 4), json("/health"));
        String lines = SERVER.get("/api/kv/workers").is(200).text();
        assertTrue(lines.startsWith("w1: UP, 10 keys, leads 2 partitions, http://127.0.0.1:8001\n"), lines);
    }

    @Test
    void failedProbesGiveAReason() {
        SERVER.backend.ready = false;
        JsonObject report = SERVER.get("/health/ready").is(503).json();
        assertEquals("DOWN", report.getString("status"));
        assertEquals(
                "No map has been seen yet.",
                report.getJsonArray("checks").getJsonObject(0).getString("text"));
        SERVER.get("/health").is(503);
        SERVER.get("/health/live").is(200);
        assertEquals(false, json("/status").getBoolean("ready"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/cluster", "/v1/partitions", "/v1/mapping?key=a", "/map?key=a"})
    void returns503WithoutAMap(String path) {
        SERVER.cluster.map = Optional.empty();
        SERVER.get(path).problem(503, "unavailable").has("retry-after", "1");
        json("/v1/workers");
        json("/status");
        json("/nodes");
        json("/v1/workers/w1");
    }

    @Test
    void everyRequestIsMeasuredUnderItsRoute() {
        SERVER.get("/v1/kv/secret%2Fkey").is(404);
        SERVER.get("/nothing/here").is(404);
        SERVER.get("/metrics").is(200).has("content-type", "text/plain; version=0.0.4; charset=utf-8");
        // The last response of an earlier test may be recorded late.
        List<String> expected = List.of("GET /v1/kv/{key} 404", "GET none 404", "GET /metrics 200");
        awaitThat(() -> SERVER.backend.answered.containsAll(expected));
        assertTrue(SERVER.backend.answered.stream().noneMatch(answered -> answered.contains("secret")));
    }

    @Test
    void countsOpenConnections() {
        SERVER.get("/health/live").is(200);
        awaitThat(() -> SERVER.used(LimitName.HTTP_CONNECTIONS) == 1);
    }
}
