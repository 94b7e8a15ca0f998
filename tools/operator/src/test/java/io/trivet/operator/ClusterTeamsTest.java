package io.trivet.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.trivet.client.TrivetClientOptions;
import io.trivet.operator.manifest.TestResources;
import io.trivet.operator.plan.ObservedCluster;
import io.trivet.operator.plan.Step;
import io.trivet.teams.TeamsApplier;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Applies files to a scripted worker, which has one quota and one history rule for {@code old/}. */
@ExtendWith(VertxExtension.class)
final class ClusterTeamsTest {
    private static final String PLAIN = "teams: {configMap: teams}";
    private static final String NEW_QUOTA = "quotas: [{prefix: new/, keys: 5}]";
    private static final Map<String, String> RESPONSES = Map.of(
            "/v1/users", """
            {"version": 0, "cluster": {"users": [], "removed": []}, "file": {"users": []}}""",
            "/v1/quotas", """
            {"quotas": [{"prefix": "old/", "max_keys": 1}]}""",
            "/v1/history-rules", """
            {"rules": [{"prefix": "old/", "versions": 10, "for_ms": 60000}]}""",
            "/v1/cluster", """
            {"map_version": 1}""");

    private final ClusterResource resource = new ClusterResource();
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private volatile int statusOfWrites = 200;
    private Vertx vertx;
    private int port;
    private List<String> problems;

    @BeforeEach
    void start(Vertx ofTest) {
        vertx = ofTest;
        port = vertx.createHttpServer()
                .requestHandler(this::serve)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        resource.setMetadata(
                new ObjectMetaBuilder().withName("demo").withNamespace("shop").build());
    }

    private void serve(HttpServerRequest request) {
        if (request.method() == HttpMethod.GET) {
            request.response().end(RESPONSES.getOrDefault(request.path(), "{}"));
        } else {
            writes.add(request.method() + " " + request.path() + " " + request.getParam("prefix"));
            request.response().setStatusCode(statusOfWrites).end("""
                    {"type": "urn:trivet:problem:any", "status": %d, "detail": "No."}""".formatted(statusOfWrites));
        }
    }

    /** Returns the condition TeamsApplied. Without a file, the ConfigMap is missing. */
    private Condition run(String spec, String file, boolean open) {
        resource.setSpec(
                TestResources.demo("{http: {tls: false}, " + spec + "}").spec().deepCopy());
        WorkerCalls workers = new WorkerCalls(vertx, resource.desired(), Map.of("token", "t"));
        TrivetClientOptions options =
                new TrivetClientOptions().addAddress("http://127.0.0.1:" + port).setLoadBalancer(true);
        StatusWriter writer = new StatusWriter(resource);
        problems = new ArrayList<>();
        writes.clear();
        new ClusterTeams(
                        resource.desired(),
                        name -> Optional.ofNullable(file).map(text -> Map.of("teams.yaml", text)),
                        task -> workers.call(
                                options,
                                client -> Future.succeededFuture(task.apply(new TeamsApplier(vertx, client.admin())))),
                        problems)
                .reconcile(open, writer);
        ObservedCluster seen = new ObservedCluster(List.of(), Optional.empty(), "", Optional.empty(), false);
        resource.setStatus(
                writer.status(seen, Step.DONE, StatusWriter.Access.OPEN, problems, Optional.empty(), Optional.empty()));
        return resource.getStatus().conditions().stream()
                .filter(condition -> condition.getType().equals("TeamsApplied"))
                .findAny()
                .orElseThrow();
    }

    @Test
    void prunesOnlyOnRequestAndNeverAHistoryRule() {
        assertTrue(run(PLAIN, NEW_QUOTA, true).getMessage().endsWith("quota old/, history rule old/."));
        assertEquals(List.of("PUT /v1/quotas new/", "PUT /v1/history-rules old/"), writes);

        Condition pruned = run("teams: {configMap: teams, prune: true}", NEW_QUOTA, true);

        assertEquals(List.of("DELETE /v1/quotas old/", "PUT /v1/quotas new/"), writes);
        assertEquals("True", pruned.getStatus());
        assertTrue(pruned.getMessage().endsWith("such as: history rule old/."), pruned::getMessage);
        assertEquals(List.of(), problems);
    }

    @Test
    void anInvalidFileChangesNothingAndNeedsAttention() {
        assertInvalid(null, "the ConfigMap teams must have the key teams.yaml");
        assertInvalid(NEW_QUOTA + "\nusers: [{name: a}]", "teams.yaml, line 2: 'role' is required.");
        assertInvalid("users: [{name: demo-client, role: viewer}]", "demo-client belongs to the operator");
    }

    private void assertInvalid(String file, String message) {
        assertEquals("Invalid", run(PLAIN, file, true).getReason());
        assertTrue(resource.getStatus().summary().contains(message), resource.getStatus()::summary);
        assertEquals(List.of(), writes);
    }

    @Test
    void waitsDuringARestoreOrAPause() {
        assertEquals("Waiting", run(PLAIN, NEW_QUOTA, false).getReason());
        assertEquals("Waiting", run(PLAIN + ", paused: true", NEW_QUOTA, true).getReason());
        assertEquals(List.of(), writes);
    }

    @Test
    void onlyARefusalNeedsAttention() {
        statusOfWrites = 409;
        assertEquals("Refused", run(PLAIN, NEW_QUOTA, true).getReason());
        assertTrue(problems.get(0).contains("quota new/"), problems::toString);

        statusOfWrites = 401;
        assertEquals("Unknown", run(PLAIN, NEW_QUOTA, true).getStatus());
        assertEquals(List.of(), problems);
    }
}
