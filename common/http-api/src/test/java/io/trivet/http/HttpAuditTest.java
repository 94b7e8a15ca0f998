package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.audit.AuditLog;
import io.trivet.audit.AuditSettings;
import io.trivet.auth.Authenticator;
import io.trivet.auth.TokenVerifier;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UsersJson;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.http.server.HttpAuditor;
import io.trivet.oidc.OidcVerifier;
import io.trivet.oidc.TestOidcProvider;
import io.trivet.scheduler.VertxScheduler;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HttpAuditTest {
    private static final String OPERATOR = "Authorization: Bearer SECRET";
    private static final UserDirectory USERS = UsersJson.parse(Path.of("users.json"), """
            {"users": [{"name": "shop", "role": "client", "read": ["s/"], "write": ["s/"], "oidc_groups": ["sales"]}]}
            """);

    private volatile UserDirectory users = USERS;
    private Path file;
    private HttpAuditor auditor;
    private HttpTestServer server;
    private OidcVerifier oidc;

    @BeforeEach
    void start(@TempDir Path directory) {
        file = directory.resolve("audit.log");
        auditor = new HttpAuditor(
                new AuditLog(new AuditSettings(file, 1 << 20, 2), "w1", () -> 0, LimitRegistry.unread()));
        auditor.log().start();
        TokenVerifier verifier = (token, known) -> oidc.verify(token, known);
        Authenticator authenticator =
                new Authenticator(Optional.of("SECRET"), Optional.of(() -> users), Optional.of(verifier), () -> 0);
        server = new HttpTestServer(
                TestSettings.API, TestSettings.WATCH, authenticator, Optional.empty(), Optional.of(auditor));
    }

    @AfterEach
    void stop() throws InterruptedException {
        server.close();
        auditor.log().close(Duration.ofMinutes(1));
    }

    @Test
    void writesOfAllApisAreRecordedAndReadsAreNot() throws Exception {
        String id = server.put("/v1/kv/a%20b", "SECRET", OPERATOR)
                .header("trivet-operation")
                .orElseThrow();
        server.get("/v1/kv/a%20b", OPERATOR);
        server.get("/v1/kv/missing", OPERATOR);
        server.put("/kv", "{\"key\": \"b\", \"value\": \"SECRET\"}", OPERATOR);
        server.call("POST", "/api/kv/c", "SECRET", OPERATOR);
        server.post("/v1/kv/c/increment", OPERATOR);
        server.post("/v1/kv/c?touch&ttl=60s", OPERATOR);
        server.delete("/kv?key=b", OPERATOR);
        server.put("/v1/kv/d?access_token=SECRET", "SECRET", OPERATOR);
        server.put("/v1/kv/e", "SECRET", OPERATOR, "Idempotency-Key: SECRET");

        assertEquals(
                List.of(
                        "put a b 201",
                        "put b 201",
                        "put c 200",
                        "increment c 409",
                        "touch c 200",
                        "delete b 200",
                        "- d 400",
                        "- e 400"),
                lines(file, "action key status"));
        assertEquals(
                "1970-01-01T00:00:00.000Z write w1 (token) 127.0.0.1 PUT /v1/kv/{key} " + id,
                lines(file, "time audit node user address method route idempotency_key")
                        .get(0));
    }

    @Test
    void eachWriteOfABatchHasItsOwnStatus() throws Exception {

        server.call("POST", "/v1/batch?timeout=30s", """
                {"operations": [{"op": "put", "key": "a", "value": {"text": "SECRET"}}, {"op": "get", "key": "a"},
                  {"op": "put", "key": "a", "value": {"text": "SECRET"}, "if_none_match": "*"},
                  {"op": "delete", "key": "a"}, {"op": "delete", "key": "b"}]}
                """, OPERATOR);

        assertEquals(
                List.of("0 a 201", "2 a 412", "3 a 204", "4 b 404"),
                lines(file, "index key status").stream().sorted().toList());
        assertEquals(
                4,
                lines(file, "idempotency_key").stream()
                        .map(UUID::fromString)
                        .distinct()
                        .count());
    }

    @Test
    void eachWriteOfATransactionHasOneLine() throws Exception {
        String body = """
                {"conditions": [{"key": "a", "version": 0}],
                 "operations": [{"op": "put", "key": "a", "value": {"text": "SECRET"}}, {"op": "get", "key": "c"},
                  {"op": "delete", "key": "b"}]}
                """;
        String committed = server.call("POST", "/v1/txn", body, OPERATOR).operation();
        String declined = server.call("POST", "/v1/txn", body, OPERATOR).operation();
        server.call("POST", "/v1/txn", "{\"conditions\": [{\"key\": \"a\", \"version\": 0}]}", OPERATOR)
                .is(412);
        server.call("POST", "/v1/txn", "{\"SECRET\": 1}", OPERATOR);

        assertEquals(
                List.of(
                        "0 put a 201 " + committed,
                        "2 delete b 404 " + committed,
                        "0 put a 412 " + declined,
                        "2 delete b 412 " + declined,
                        "- - - 400 -"),
                lines(file, "index action key status idempotency_key"));
    }

    @Test
    void adminCommandsNameTheirWorkers() throws Exception {
        server.post("/v1/workers/w1/drain", OPERATOR);
        server.call("POST", "/v1/recover", "{\"lost\": [\"w1\", \"w2\"]}", OPERATOR);

        assertEquals(
                List.of("admin /v1/workers/{id}/drain w1 202", "admin /v1/recover w1,w2 409"),
                lines(file, "audit route worker status"));
    }

    @Test
    void aReportIsRecorded() throws Exception {
        server.get("/v1/report", OPERATOR);

        assertEquals(List.of("admin /v1/report 200"), lines(file, "audit route status"));
    }

    @Test
    void anonymousRefusalsHaveTheirOwnFile() throws Exception {
        server.put("/v1/kv/a%0Ab?token=SECRET", "SECRET", "Authorization: Basic SECRET");
        server.get("/kv?key=b&token=SECRET");
        server.get("/SECRET?key=SECRET");
        server.delete("/v1/kv/c", OPERATOR, "Origin: https://other.example");

        assertEquals(List.of(), lines(file, "audit"));
        assertEquals(
                List.of("refusal a\nb 401", "refusal b 401", "refusal - 401", "refusal c 403"),
                lines(Path.of(file + ".anonymous"), "audit key status"));
    }

    @Test
    void aWriteIsRecordedAfterADisconnectAndAtShutdown() throws Exception {
        sendAndDisconnect("late");
        server.workers.behavior = InMemoryWorkers.Behavior.HEALTHY;
        awaitLine("late");
        sendAndDisconnect("unfinished");

        assertEquals(List.of("late 201", "unfinished 504"), lines(file, "key status"));
        assertEquals(503, server.put("/v1/kv/unrecorded", "", OPERATOR).status());
    }

    private TestOidcProvider startProvider() {
        TestOidcProvider provider = new TestOidcProvider(server.vertx, new HttpServerOptions());
        provider.warmUp(server.vertx);
        server.run(() -> oidc = new OidcVerifier(
                server.vertx,
                VertxScheduler.forCurrentEventLoop(server.vertx),
                TestOidcProvider.read(provider.settings()),
                server.memory.limits()));
        return provider;
    }

    @Test
    void theSubjectOfAProvidersTokenIsRecorded() throws Exception {
        TestOidcProvider provider = startProvider();
        String ada = "Authorization: Bearer " + provider.sign(provider.claims("ada", "sales"));

        server.put("/v1/kv/s/a", "SECRET", ada);
        server.call("POST", "/v1/batch", """
                {"operations": [{"op": "delete", "key": "s/a"}, {"op": "delete", "key": "x"}]}
                """, ada);
        server.post("/v1/rebalance", ada);
        server.get("/v1/kv/s/a", "Authorization: Bearer " + provider.sign(provider.claims("shop")));
        EventStreamClient stream = server.watch("/v1/watch?prefix=s/revoked", ada);
        awaitThat(() -> server.hub().watchers() == 1);
        users = UserDirectory.EMPTY;
        awaitLine("s/revoked");
        stream.close();

        assertEquals(
                List.of("shop ada s/a 201", "shop ada x 403", "shop ada - 403", "shop ada s/revoked 401"),
                lines(file, "user subject key status"));
        assertEquals(List.of("- shop 401"), lines(Path.of(file + ".anonymous"), "user subject status"));
    }

    @Test
    void theFirstUserThatAllowsTheWholeRequestIsRecorded() throws Exception {
        TestOidcProvider provider = startProvider();
        users = SeveralGroupsTest.USERS;
        String ann = "Authorization: Bearer " + provider.sign(provider.claims("ann", "wide", "ads", "shop"));

        server.put("/v1/kv/shop/a", "", ann);
        server.put("/v1/kv/ads/a", "", ann);
        server.call("POST", "/v1/batch", """
                {"operations": [{"op": "delete", "key": "ads/a"}, {"op": "delete", "key": "wide/a"}]}
                """, ann);
        awaitLine("wide/a");

        assertEquals(
                List.of("ads ann ads/a", "shop ann shop/a", "wide ann ads/a", "wide ann wide/a"),
                lines(file, "user subject key").stream().sorted().toList());
    }

    @Test
    void rejectedRequestsOfAUserDisplaceNoWrite() throws Exception {
        TestOidcProvider provider = startProvider();
        String ada = "Authorization: Bearer " + provider.sign(provider.claims("ada", "sales"));
        String forbidden = "/v1/kv/" + "%01".repeat(1_000);

        server.put("/v1/kv/s/a", "SECRET", ada);
        for (int i = 0; i < 200; i++) {
            assertEquals(403, server.put(forbidden, "", ada).status());
            assertEquals(400, server.put(forbidden + "?unknown", "", ada).status());
        }
        server.put("/v1/kv/s/a", "SECRET", ada, "If-None-Match: *");
        server.put("/v1/kv/b?unknown", "SECRET", OPERATOR);

        List<String> lines = lines(file, "user status");
        assertEquals("shop 201", lines.get(0));
        assertEquals(List.of("shop 412", "(token) 400"), lines.subList(lines.size() - 2, lines.size()));
        assertEquals(403, lines.size() + auditor.log().lost(AuditLog.Loss.USER_LIMIT));
    }

    private void sendAndDisconnect(String key) {
        server.workers.behavior = InMemoryWorkers.Behavior.APPLY_SILENTLY;
        try (RawHttpClient client = server.connect()) {
            client.send(HttpTestServer.request("PUT", "/v1/kv/" + key + "?timeout=30s", new byte[1], OPERATOR));
            awaitThat(() -> server.workers.states.containsKey(Bytes.utf8(key)));
        }
    }

    private void awaitLine(String text) {
        awaitThat(() -> server.vertx
                .fileSystem()
                .readFileBlocking(file.toString())
                .toString()
                .contains(text));
    }

    /** Stops the audit log, and returns some fields of each request's line. */
    private List<String> lines(Path log, String fields) throws IOException, InterruptedException {
        server.run(auditor::stop);
        auditor.log().close(Duration.ofMinutes(1));
        String text = Files.readString(log);
        assertFalse(text.contains("SECRET") || text.contains("eyJ"), text);
        return text.lines()
                .map(JsonObject::new)
                .filter(line -> line.containsKey("status"))
                .map(line -> Stream.of(fields.split(" "))
                        .map(name -> line.getString(name, "-"))
                        .collect(Collectors.joining(" ")))
                .toList();
    }
}
