package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.http.backend.NodeStatus;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reads at each consistency level. */
class ReadConsistencyTest {
    private static final HttpTestServer SERVER = new HttpTestServer();
    private String etag;

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void store() {
        SERVER.reset();
        SERVER.cluster.self = FakeAdminCluster.worker(0);
        etag = SERVER.put("/v1/kv/a", "1").is(201).etag();
    }

    @ParameterizedTest
    @CsvSource({"linearizable, linearizable", "session, session", "causal, session", "local, local"})
    void everyConsistencyIsNamedInTheAnswer(String asked, String answered) {
        SERVER.get("/v1/kv/a?consistency=" + asked)
                .is(200)
                .hasBody("1")
                .has("trivet-consistency", answered)
                .has("etag", etag);
    }

    @Test
    void validatesTrivetSeen() {
        SERVER.get("/v1/kv/a?consistency=session", "Trivet-Seen: " + etag).is(200);
        SERVER.get("/v1/kv/a?consistency=session", "Trivet-Seen: abc").problem(400, "malformed-header");
        SERVER.get("/v1/kv/a?consistency=session", "Trivet-Seen: \"abc\"").problem(400, "malformed-header");
    }

    @Test
    void aLocalReadFailsUntilTheWorkerIsReady() {
        NodeStatus serving = SERVER.cluster.self;
        NodeStatus.Node node = serving.node();
        SERVER.cluster.self = new NodeStatus(
                new NodeStatus.Node(node.name(), OptionalInt.empty(), node.url(), node.zone(), node.release()),
                serving.role(),
                serving.health(),
                0,
                serving.stats());
        SERVER.get("/v1/kv/a?consistency=local").problem(503, "unavailable").has("retry-after", "1");
    }

    @Test
    void aLocalReadShowsWhatOneWorkerStores() {
        SERVER.get("/v1/kv/a?consistency=local")
                .is(200)
                .has("trivet-replica", "w1")
                .hasNo("trivet-operation");
        SERVER.get("/v1/kv/a?consistency=local&worker=w2").is(200).has("trivet-replica", "w2");
        SERVER.get("/v1/kv/a?consistency=local&worker=1").is(200).has("trivet-replica", "w2");
        SERVER.get("/v1/kv/a?consistency=local&worker=w4")
                .problem(404, "no-such-key")
                .has("trivet-replica", "w4");
        SERVER.get("/v1/kv/a?consistency=local&worker=w3")
                .problem(503, "unavailable")
                .has("retry-after", "1");
        SERVER.get("/v1/kv/a?consistency=local&worker=w9").problem(404, "no-such-worker");
        SERVER.get("/v1/kv/a?consistency=local", "If-None-Match: " + etag).is(304);
    }

    @Test
    void aLocalReadOnAControllerRequiresAWorker() {
        SERVER.cluster.self = FakeAdminCluster.controller();
        RawHttpResponse response = SERVER.get("/v1/kv/a?consistency=local").problem(400, "malformed-parameter");
        assertTrue(response.json().getString("detail").contains("worker=w1"));
        SERVER.get("/v1/kv/a?consistency=local&worker=w1").is(200);
        SERVER.get("/keys").problem(400, "malformed-parameter");
        SERVER.get("/keys?worker=w1").is(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "consistency=eventual",
                "consistency=",
                "consistency=LOCAL",
                "worker=w1",
                "consistency=session&worker=w1"
            })
    void rejectsInvalidParameters(String query) {
        SERVER.get("/v1/kv/a?" + query).problem(400, "malformed-parameter");
    }
}
