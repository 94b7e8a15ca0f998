package io.trivet.http;

import static io.trivet.auth.SampleUsers.CLIENT;
import static io.trivet.auth.SampleUsers.OPERATOR;
import static io.trivet.auth.SampleUsers.READER;
import static io.trivet.auth.SampleUsers.VIEWER;
import static io.trivet.auth.SampleUsers.as;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.auth.OidcNames;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UserRole;
import io.trivet.auth.UsersJson;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.StoredUsers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Serves HTTP with the users of a file. The tests deliver the users of the cluster map. */
final class ClusterUsersTest {
    private static final String KEYS = "/v1/kv?prefix=own-";
    private static final User ADA = User.of("ada", UserRole.OPERATOR, Optional.empty(), Optional.empty());

    private static final UserEntry EMERGENCY =
            new UserEntry(OPERATOR, entry(OPERATOR).tokens(), Optional.empty(), OidcNames.NONE, true);

    private volatile UserDirectory file =
            new UserDirectory(List.of(EMERGENCY, entry(ADA), entry(CLIENT), entry(VIEWER)));
    private final Authenticator node =
            new Authenticator(Optional.of("shared"), Optional.of(() -> file), Optional.empty(), () -> 0);
    private final HttpTestServer server = new HttpTestServer(TestSettings.API, TestSettings.WATCH, node);

    @AfterEach
    void close() {
        server.close();
    }

    private static UserEntry entry(User user) {
        return SampleUsers.directory(List.of(user)).entries().get(0);
    }

    private static String json(String removed, UserEntry... entries) {
        return UsersJson.toJson(List.of(entries))
                .put("removed", List.of(removed))
                .encode();
    }

    private void deliver(String json) {
        node.useCluster(new StoredUsers(7, Bytes.utf8(json)));
    }

    private RawHttpResponse put(int version, String json) {
        return server.put("/v1/users?version=" + version, json, as(OPERATOR));
    }

    @Test
    void theClusterOverridesTheFileNameByName() {
        deliver(json("client", entry(VIEWER).withTokens(List.of()), entry(READER)));
        server.get(KEYS, as(ADA)).is(200);
        server.get(KEYS, as(READER)).is(200);
        server.get(KEYS, as(CLIENT)).is(401);
        server.get(KEYS, as(VIEWER)).is(401);

        file = SampleUsers.directory(List.of(CLIENT));
        server.get(KEYS, as(ADA)).is(401);
        server.get(KEYS, as(CLIENT)).is(401);
    }

    @Test
    void aRepeatedCredentialDoesNotPreventARemoval() {
        deliver(json("client", entry(READER).withTokens(entry(VIEWER).tokens())));
        server.get(KEYS, as(CLIENT)).is(401);
    }

    @Test
    void aRemovalEndsAnOpenWatch() {
        node.useCluster(StoredUsers.NONE);
        try (EventStreamClient watch = server.watch("/v1/watch?prefix=own-", as(CLIENT))) {
            watch.until("event: ready");
            deliver(json("client"));
            assertTrue(assertTimeoutPreemptively(Duration.ofSeconds(20), () -> watch.until("event: end"))
                    .contains("revoked"));
        }
    }

    @Test
    void withoutAMapOnlyEmergencyOperatorsGetIn() {
        server.get("/v1/report", as(OPERATOR)).is(200);
        server.get("/v1/report", "Authorization: Bearer shared").is(200);
        server.get("/metrics", as(VIEWER)).is(503);
        server.post("/v1/leave", as(ADA)).is(503);
        server.get(KEYS, as(READER)).is(503);
        server.get(KEYS).is(401);
    }

    @Test
    void aFileWithoutAnEmergencyOperatorRulesAlone() {
        file = SampleUsers.directory(List.of(OPERATOR, VIEWER));
        server.get("/metrics", as(VIEWER)).is(200);
        server.get(KEYS, as(READER)).is(401);
        node.useCluster(StoredUsers.NONE);
        assertTrue(put(0, json("viewer")).is(409).text().contains("emergency operator"));
    }

    @Test
    void theClusterCannotLockOutAnEmergencyOperator() {
        deliver(json("operator"));
        server.get(KEYS, as(OPERATOR)).is(200);
        deliver(json("ada", entry(OPERATOR).withTokens(List.of())));
        server.get(KEYS, as(OPERATOR)).is(200);
    }

    @Test
    void unsafeChangesDoNotReachTheController() {
        deliver(json("ada"));
        put(6, json("client")).problem(409, "command-outdated");
        put(8, json("client")).problem(409, "command-outdated");
        put(7, "{}").is(400);
        put(7, json("ada", entry(OPERATOR).withTokens(List.of()))).is(400);
        put(7, json("ada", EMERGENCY)).is(400);
        put(7, json("ada", entry(CLIENT).withTokens(EMERGENCY.tokens()))).is(400);
        assertEquals(List.of(), server.cluster.commands);
    }

    @Test
    void theRoleBackupReadsTheUsersWithoutTheirTokens() {
        User backup = User.of("backup", UserRole.BACKUP, Optional.empty(), Optional.empty());
        deliver(json("ada", entry(backup)));

        String shown = server.get("/v1/users", as(backup)).is(200).text();

        assertTrue(shown.contains("\"backup\"") && shown.contains("\"viewer\"") && !shown.contains("sha256"), shown);
        assertTrue(server.get("/v1/users", as(OPERATOR)).text().contains("sha256"));
    }

    @Test
    void aRetryFindsItsOwnChange() {
        deliver(json("ada"));
        put(0, json("ada")).is(204);
    }

    @Test
    void anOpenNodeNeitherShowsNorChangesUsers() {
        try (HttpTestServer open = new HttpTestServer()) {
            open.get("/v1/users").problem(409, "command-refused");
            open.put("/v1/users?version=0", json("ada")).problem(409, "command-refused");
        }
    }
}
