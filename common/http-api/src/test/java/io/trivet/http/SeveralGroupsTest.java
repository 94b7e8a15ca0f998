package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.auth.Identity;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.TokenVerifier;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersJson;
import io.trivet.core.limit.LimitName;
import io.trivet.core.topology.StoredUsers;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.trivet.http.backend.WatchSettings;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sends the requests of a person with several users. A token is the list of the person's groups. */
final class SeveralGroupsTest {
    static final UserDirectory USERS = UsersJson.parse(Path.of("users.json"), """
            {"users": [
              {"name": "shop", "role": "client", "read": ["shop/", "drop/"], "write": ["shop/"],
               "oidc_groups": ["shop"]},
              {"name": "ads", "role": "client", "read": ["ads/"], "write": ["ads/", "drop/"], "oidc_groups": ["ads"]},
              {"name": "wide", "role": "client", "write": ["ads/", "wide/"], "oidc_groups": ["wide"]},
              {"name": "lead", "role": "operator", "read": ["lead/"], "write": ["lead/"], "oidc_groups": ["lead"]},
              {"name": "audit", "role": "viewer", "read": [""], "oidc_groups": ["audit"]},
              {"name": "saver", "role": "backup", "oidc_groups": ["saver"]},
              {"name": "root", "role": "operator", "oidc_groups": ["root"]}]}
            """);

    private static final String ANN = "Authorization: Bearer ads,shop";
    private static final int CONNECTIONS = 18;

    private volatile UserDirectory users = USERS;
    private final TokenVerifier verifier = (token, known) -> Future.succeededFuture(new Identity(
            known.byOidcNames("1", Set.of(token.split(","))),
            "oidc",
            Optional.empty(),
            Optional.of(new Identity.Person("1", "ann", Set.of()))));
    private final Authenticator authenticator =
            new Authenticator(Optional.empty(), Optional.of(() -> users), Optional.of(verifier), () -> 0);
    private final HttpTestServer server = new HttpTestServer(
                    TestSettings.with(new Capacity(100, 16 << 20, CONNECTIONS)),
                    new WatchSettings(8, 1 << 20, 10_000),
                    authenticator)
            .withAllWorkersUp();
    private final List<RawHttpClient> open = new ArrayList<>();

    @AfterEach
    void close() {
        open.forEach(RawHttpClient::close);
        server.close();
    }

    @Test
    void eachUserAddsItsRights() {
        server.put("/v1/kv/shop/a", "1", ANN).is(201);
        server.put("/v1/kv/ads/a", "1", ANN).is(201);
        server.get("/v1/kv?prefix=ads/", ANN).is(200);
        server.get("/metrics", ANN + ",audit").is(200);

        String refusal = server.put("/v1/kv/other", "1", ANN).is(403).text();
        assertTrue(refusal.contains("None of your other users"), refusal);
        assertEquals(
                List.of("shop", "ads"),
                server.get("/v1/whoami", ANN).json().getJsonArray("users").stream()
                        .map(user -> ((JsonObject) user).getString("name"))
                        .toList());
    }

    @Test
    void oneRequestNeverCombinesTwoUsers() {
        String both = """
                {"operations": [{"op": "delete", "key": "shop/a"}, {"op": "delete", "key": "ads/a"}]}""";
        server.put("/v1/kv/shop/a", "1", ANN).is(201);
        server.put("/v1/kv/drop/a", "1", ANN).is(201);

        server.call("POST", "/v1/batch", both, ANN).is(403);
        server.call("POST", "/v1/txn", both, ANN).is(403);
        // One user may read these keys, and the other may write them.
        server.post("/v1/kv/drop/a?increment=1", ANN).is(403);
        server.delete("/v1/kv?prefix=drop/", ANN).is(403);
        // One user has the role, and the other has the keys.
        server.put("/v1/history-rules?prefix=shop/", "", ANN + ",lead").is(403);
        server.get("/v1/backup", "Authorization: Bearer lead,audit").is(403);
        server.post("/v1/rebalance", "Authorization: Bearer lead,audit").is(403);

        server.get("/v1/kv/shop/a", ANN).is(200);
        server.get("/v1/kv/drop/a", ANN).is(200);
    }

    /** The retry of a user who may not read the key is bound to that user. */
    @Test
    void aRetryBelongsToTheUserThatAllowsIt() {
        String id = server.put("/v1/kv/drop/a", "1", ANN)
                .is(201)
                .header("trivet-operation")
                .orElseThrow();

        server.put("/v1/kv/drop/a", "1", "Authorization: Bearer ads", "Idempotency-Key: " + id)
                .is(201);
    }

    @Test
    void aRequestTakesTheShareOfTheUserThatAllowsIt() {
        for (int i = 0; i < CONNECTIONS * 8 / 9; i++) {
            start("/v1/kv/shop/a").read().is(404);
        }

        start("/v1/kv/shop/a").read().problem(503, "overloaded");
        start("/v1/kv/ads/a").read().is(404);
    }

    @Test
    void aBatchTakesTheShareOfTheFirstUser() {
        for (int i = 0; i < CONNECTIONS * 8 / 9; i++) {
            start("/v1/kv/shop/a").read().is(404);
        }
        String batch = """
                {"operations": [{"op": "get", "key": "shop/a"}]}""";

        server.call("POST", "/v1/batch", batch, ANN + ",root").problem(503, "overloaded");
    }

    @Test
    void aFurtherGroupHidesNoKeysOfAReport() {
        for (String target : List.of("/v1/diagnosis", "/v1/activity")) {
            server.get(target, "Authorization: Bearer lead,audit").is(200);
            assertEquals("audit", server.backend.lastReader);
            server.get(target, "Authorization: Bearer lead,audit,root").is(200);
            assertEquals("root", server.backend.lastReader);
        }
    }

    @Test
    void aFurtherGroupDoesNotLimitTheHistoryRulesOfAnOperator() {
        for (int i = 1; i <= 8; i++) {
            server.put("/v1/history-rules?prefix=lead/" + i, "", "Authorization: Bearer lead")
                    .is(200);
        }

        server.put("/v1/history-rules?prefix=lead/9", "", "Authorization: Bearer lead")
                .is(409);
        server.put("/v1/history-rules?prefix=lead/9", "", "Authorization: Bearer lead,root")
                .is(200);
    }

    @Test
    void aFurtherGroupHidesNoTokensFromAnOperator() {
        List<UserEntry> entries = new ArrayList<>(USERS.entries());
        entries.addAll(SampleUsers.directory(List.of(SampleUsers.WRITER)).entries());
        users = new UserDirectory(entries);
        authenticator.useCluster(StoredUsers.NONE);
        String all =
                server.get("/v1/users", "Authorization: Bearer root").is(200).text();

        assertNotEquals(
                all,
                server.get("/v1/users", "Authorization: Bearer saver").is(200).text());
        assertEquals(
                all,
                server.get("/v1/users", "Authorization: Bearer saver,root")
                        .is(200)
                        .text());
    }

    @Test
    void aWatchEndsWithTheLastUserThatAllowsIt() {
        assertEquals(Optional.of(200), start("/v1/watch?prefix=ads/").readStatus());

        users = new UserDirectory(USERS.entries().subList(0, 1));

        awaitThat(() -> server.used(LimitName.HTTP_WATCHERS) == 0);
    }

    private RawHttpClient start(String target) {
        RawHttpClient client = server.connect();
        open.add(client);
        return client.send(HttpTestServer.request("GET", target, new byte[0], ANN));
    }
}
