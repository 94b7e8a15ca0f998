package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.AdminClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests admin commands and their responses. */
class AdminEndpointsTest {
    private static final HttpTestServer SERVER = new HttpTestServer();
    private static final String ID = FakeAdminCluster.MAP.clusterId().toString();

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
        SERVER.cluster.commands.clear();
        SERVER.cluster.map = Optional.of(FakeAdminCluster.MAP);
        SERVER.cluster.response = Future.succeededFuture(12L);
        SERVER.cluster.progress = RebalanceProgress.DONE;
        SERVER.cluster.duplicateName = false;
        SERVER.cluster.leaveResult = Future.succeededFuture();
    }

    private static void assertExecuted(AdminCommand... commands) {
        assertEquals(List.of(commands), SERVER.cluster.commands);
    }

    private static RawHttpResponse recover(String content) {
        return SERVER.call("POST", "/v1/recover", content);
    }

    @Test
    void returnsTheMapVersionOfAnAcceptedCommand() {
        SERVER.cluster.progress = new RebalanceProgress(1, 95, 0, 0);
        RawHttpResponse response = SERVER.post("/v1/workers/w2/drain").is(202).has("location", "/v1/cluster");
        assertEquals(12, response.json().getInteger("map_version"));
        assertEquals(95, response.json().getJsonObject("progress").getInteger("waiting"));
        assertExecuted(new AdminCommand.Drain(1));
    }

    @Test
    void acceptsWorkerNamesAndNumbers() {
        SERVER.post("/v1/workers/1/drain?timeout=1s").is(202);
        SERVER.post("/v1/workers/w2/undrain").is(202);
        SERVER.delete("/v1/workers/w4").is(202);
        assertExecuted(new AdminCommand.Drain(1), new AdminCommand.Undrain(1), new AdminCommand.Remove(3));
    }

    @Test
    void aMapVersionMakesACommandConditional() {
        SERVER.post("/v1/workers/w2/drain?map_version=7").is(202);
        SERVER.post("/v1/workers/w2/undrain?map_version=8").is(202);
        SERVER.cluster.response = Future.failedFuture(new AdminCommand.OutdatedException(12));
        RawHttpResponse response = SERVER.delete("/v1/workers/w2?map_version=9").problem(409, "command-outdated");
        assertEquals(12, response.json().getInteger("map_version"));
        assertExecuted(
                new AdminCommand.Conditional(new AdminCommand.Drain(1), 7),
                new AdminCommand.Conditional(new AdminCommand.Undrain(1), 8),
                new AdminCommand.Conditional(new AdminCommand.Remove(1), 9));
    }

    @Test
    void finalizesAnUpgrade() {
        SERVER.post("/v1/upgrade/finalize").is(202);
        assertExecuted(new AdminCommand.FinalizeUpgrade());
    }

    @Test
    void rebalancesAtBothPaths() {
        SERVER.post("/v1/rebalance").is(202);
        SERVER.post("/rebalance").is(202);
        assertExecuted(new AdminCommand.Rebalance(), new AdminCommand.Rebalance());
    }

    @ParameterizedTest
    @CsvSource({
        "POST, /v1/workers/w9/drain, 404, no-such-worker",
        "POST, /v1/workers/c1/drain, 404, no-such-worker",
        "POST, /v1/workers/%zz/undrain, 404, no-such-worker",
        "POST, /v1/workers//drain, 404, no-such-path",
        "POST, /v1/workers/w1/dry, 404, no-such-path",
        "DELETE, /v1/workers/w9, 404, no-such-worker",
        "GET, /v1/workers/w1/drain, 405, method-not-allowed",
        "POST, /v1/workers/w1/drain?force=true, 400, unknown-parameter",
        "POST, /v1/workers/w1/drain?timeout=1h, 400, malformed-parameter",
        "POST, /v1/workers/w1/drain?map_version=-1, 400, malformed-parameter",
        "DELETE, /v1/workers/w1?force, 400, unknown-parameter",
        "POST, /v1/rebalance?timeout=x, 400, malformed-parameter",
    })
    void doesNotExecuteInvalidCommands(String method, String target, int status, String type) {
        SERVER.call(method, target, "").problem(status, type);
        assertExecuted();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/workers/w1/drain", "/v1/rebalance", "/rebalance"})
    void rejectsAnUnexpectedBody(String path) {
        SERVER.call("POST", path, "{}").problem(400, "malformed-content");
        assertExecuted();
    }

    @Test
    void returns503InsteadOf404WithoutAMap() {
        SERVER.cluster.map = Optional.empty();
        SERVER.post("/v1/workers/w1/drain").problem(503, "unavailable").has("retry-after", "1");
        recover("{\"lost\":[\"w1\"]}").problem(503, "unavailable");
    }

    @Test
    void returnsTheReasonForARefusal() {
        SERVER.cluster.response =
                Future.failedFuture(new AdminCommand.RefusedException("At least three workers are required."));
        RawHttpResponse response = SERVER.delete("/v1/workers/w1").problem(409, "command-refused");
        assertEquals("At least three workers are required.", response.json().getString("detail"));
    }

    @Test
    void reportsNotDoneWithoutAController() {
        SERVER.cluster.response = Future.failedFuture(new UnavailableException("No controller answers."));
        RawHttpResponse response =
                SERVER.post("/v1/rebalance").problem(503, "unavailable").has("retry-after", "1");
        assertEquals("not-done", response.json().getString("outcome"));
        assertEquals(
                "No controller answers. Nothing was changed.", response.json().getString("detail"));
    }

    @Test
    void reportsAnUnknownOutcome() {
        SERVER.cluster.response =
                Future.failedFuture(new AdminClient.OutcomeUnknownException("The controller did not answer in time."));
        RawHttpResponse response = SERVER.post("/v1/workers/w1/drain").problem(504, "outcome-unknown");
        assertEquals("unknown", response.json().getString("outcome"));
        assertTrue(response.json().getString("detail").contains("safe to repeat"), response::text);
    }

    @Test
    void returns500ForABug() {
        SERVER.cluster.response = Future.failedFuture(new IllegalStateException("of this test"));
        SERVER.post("/v1/rebalance").problem(500, "internal-error");
    }

    @Test
    void leaveReportsSuccessRefusalAndTimeout() {
        SERVER.post("/v1/leave").is(204);
        SERVER.cluster.leaveResult =
                Future.failedFuture(new AdminCommand.RefusedException("Without this worker 3 would not be served."));
        SERVER.post("/v1/leave").problem(409, "command-refused");
        SERVER.cluster.leaveResult = Promise.<Void>promise().future();
        SERVER.post("/v1/leave?timeout=100ms").problem(504, "outcome-unknown");
        assertExecuted();
    }

    @Test
    void anInvalidTimeoutDoesNotMakeTheNodeLeave() {
        try (HttpTestServer node = new HttpTestServer()) {
            node.post("/v1/leave?timeout=soon").is(400);
            node.get("/v1/cluster").is(200).hasNo("Connection");
        }
    }

    @Test
    void aLeavingNodeTellsClientsToCloseTheirConnections() {
        try (HttpTestServer node = new HttpTestServer();
                RawHttpClient client = node.connect()) {
            byte[] put = HttpTestServer.request("PUT", "/v1/kv/a", new byte[1]);
            client.send(put).read().is(201).hasNo("Connection");
            node.post("/v1/leave").is(204);
            client.send(put).read().is(200).has("Connection", "close");
            node.get("/v1/cluster").is(200).has("Connection", "close");
            node.get("/v1/kv/b").is(404).has("Connection", "close");
        }
    }

    @Test
    void executesAConfirmedRecovery() {
        recover("{\"lost\":[\"w1\",\"1\",\"w1\"],\"confirm\":\"" + ID + "\"}").is(202);
        assertExecuted(new AdminCommand.Recover(WorkerSet.of(0, 1)));
    }

    /** A worker that lost its disk returns with its old name and a new number. */
    @Test
    void recoveryIgnoresAReplacementWithTheSameName() {
        WorkerInfo lost = FakeAdminCluster.MAP.worker(3).orElseThrow();
        WorkerInfo other =
                new WorkerInfo(4, new UUID(7, 4), lost.name(), 1, 0, lost.state(), lost.address(), lost.zone());
        SERVER.cluster.map = Optional.of(FakeAdminCluster.MAP.withWorker(other));
        recover("{\"lost\":[\"w4\"],\"confirm\":\"" + ID + "\"}").is(202);
        assertExecuted(new AdminCommand.Recover(WorkerSet.of(3)));
    }

    @Test
    void recoveryRejectsAnAmbiguousName() {
        SERVER.cluster.duplicateName = true;
        String detail = recover("{\"lost\":[\"w4\"],\"confirm\":\"" + ID + "\"}")
                .problem(409, "command-refused")
                .json()
                .getString("detail");
        assertTrue(detail.contains("numbers [3, 4]"), detail);
        assertExecuted();
    }

    @Test
    void unconfirmedRecoveryDescribesTheLoss() {
        JsonObject problem = recover("{\"lost\":[\"w1\",\"w2\"]}")
                .problem(409, "not-confirmed")
                .json();
        String detail = problem.getString("detail");
        assertTrue(detail.startsWith("Recovering without w1, w2 can lose data"), detail);
        assertTrue(detail.contains("4 of 8 partitions may lose their latest writes"), detail);
        assertTrue(detail.contains("cluster map may lose its latest changes"), detail);
        assertFalse(detail.contains("no complete replica"), detail);
        assertTrue(detail.contains("\"confirm\": \"" + ID + "\""), detail);
        assertEquals(ID, problem.getString("confirm"));
        assertTrue(detail.startsWith(problem.getString("risk") + " Nothing was changed."), detail);
        recover("{\"lost\":[\"w1\",\"w2\"],\"confirm\":\"yes\"}").problem(409, "not-confirmed");
        assertExecuted();
    }

    @Test
    void recoveryReportsPartitionsWithoutSurvivors() {
        String detail = recover("{\"lost\":[\"w1\",\"w2\",\"w3\"]}").json().getString("detail");
        assertTrue(detail.contains("6 of 8 partitions may lose their latest writes"), detail);
        assertTrue(detail.contains("2 more have no complete replica left and can lose all their keys"), detail);
        detail = recover("{\"lost\":[\"w4\"]}").json().getString("detail");
        assertTrue(detail.contains("every partition still has a quorum"), detail);
    }

    @Test
    void recoveryCountsRemovedWorkersAsLost() {
        WorkerInfo first = FakeAdminCluster.MAP.worker(0).orElseThrow().withState(WorkerInfo.State.REMOVED);
        SERVER.cluster.map = Optional.of(FakeAdminCluster.MAP.withWorker(first));
        String detail = recover("{\"lost\":[\"w2\"]}").json().getString("detail");
        assertTrue(detail.startsWith("Recovering without w2 can lose data"), detail);
        assertTrue(detail.contains("4 of 8 partitions may lose their latest writes"), detail);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "{}",
                "{\"lost\":[]}",
                "{\"lost\":\"w1\"}",
                "{\"lost\":[1]}",
                "{\"lost\":[\"w1\"],\"lost\":[\"w2\"]}",
                "{\"lost\":[\"w1\"],\"confirm\":true}",
                "{\"lost\":[\"w1\"],\"force\":true}",
                "{\"lost\":[\"w1\"]} x"
            })
    void rejectsAMalformedRecovery(String content) {
        recover(content).problem(400, "malformed-content");
        assertExecuted();
    }

    @Test
    void recoveryRejectsUnknownWorkers() {
        recover("{\"lost\":[\"w1\",\"w9\"],\"confirm\":\"" + ID + "\"}").problem(404, "no-such-worker");
        assertExecuted();
    }

    @Test
    void rejectsCrossOriginCommands() {
        SERVER.post("/v1/workers/w1/drain", "Origin: http://evil.example").problem(403, "origin-not-allowed");
        SERVER.delete("/v1/workers/w1", "Origin: http://evil.example").problem(403, "origin-not-allowed");
        SERVER.post("/v1/rebalance", "Origin: null").problem(403, "origin-not-allowed");
        assertExecuted();
    }

    @Test
    void requiresTheConfiguredToken() {
        Authenticator locked = new Authenticator(Optional.of("s3cret"), Optional.empty(), Optional.empty(), () -> 0);
        try (HttpTestServer server = new HttpTestServer(TestSettings.API, TestSettings.WATCH, locked)) {
            server.post("/v1/rebalance").problem(401, "unauthenticated");
            server.delete("/v1/workers/w1").problem(401, "unauthenticated");
            server.post("/v1/rebalance", "Authorization: Bearer s3cret").is(202);
        }
    }

    @Test
    void aScrubGoesOnAtThePositionOfTheLastStep() {
        JsonObject first = SERVER.post("/v1/scrub").is(200).json();
        assertEquals(1, first.getInteger("keys_in_doubt"));
        assertEquals(JsonArray.of("w3"), first.getJsonArray("unchecked"));
        assertEquals(JsonArray.of("w2"), first.getJsonArray("unrepairable"));
        JsonObject second = SERVER.post("/v1/scrub/resolve?after=" + first.getString("next"))
                .is(200)
                .json();
        assertEquals(0, second.getInteger("keys_in_doubt"));
        assertEquals("1-", second.getString("next"));

        int partitions = first.getInteger("partitions");
        assertFalse(SERVER.post("/v1/scrub?after=" + (partitions - 1) + "-6b")
                .is(200)
                .json()
                .containsKey("next"));
        SERVER.post("/v1/scrub?after=" + partitions + "-").is(400);
        SERVER.post("/v1/scrub?after=0-6").is(400);
        SERVER.post("/v1/scrub/resolve?after=2-").is(504);
    }
}
