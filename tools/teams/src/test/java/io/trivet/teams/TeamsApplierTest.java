package io.trivet.teams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.client.TrivetAdmin;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The caller has the users "shop" and "admins". {@code CliTeamsIT} has the cases that need no OpenID provider. */
final class TeamsApplierTest {
    /** Answers every request for a status. */
    private static final String STATE = """
            {"name": "shop", "groups": ["a"], "users": [{"name": "shop"}, {"name": "admins"}], "subject": "ann",
              "quotas": [], "rules": [], "version": 1, "file": {"users": []}, "cluster":
              {"users": [{"name": "admins", "role": "operator", "oidc_groups": ["a", "leavers"]},
                {"name": "web", "role": "client", "read": ["web/"],
                 "tokens": [{"sha256": "%s", "expires": "2999-01-01T00:00:00Z"}]}],
               "removed": []}}""".formatted("0".repeat(64));

    private static List<String> changeGroups(String groups, String authenticatedBy) {
        return compare("users: [{name: admins, role: operator, oidc_groups: " + groups + "}]", authenticatedBy);
    }

    private static List<String> compare(String file, String authenticatedBy) {
        return applier(authenticatedBy)
                .compare(TeamsParser.parse("f", file), entry -> false)
                .changes();
    }

    private static TeamsApplier applier(String authenticatedBy) {
        TrivetAdmin admin = (TrivetAdmin) Proxy.newProxyInstance(
                TrivetAdmin.class.getClassLoader(),
                new Class<?>[] {TrivetAdmin.class},
                (proxy, method, arguments) ->
                        Future.succeededFuture(new JsonObject(STATE).put("authenticated_by", authenticatedBy)));
        return new TeamsApplier(null, admin);
    }

    @Test
    void aCallerWithoutATokenKeepsOnlyItsOwnGroup() {
        assertEquals(1, changeGroups("[a]", "oidc").size());
        assertThrows(IllegalArgumentException.class, () -> changeGroups("[b]", "oidc"));
        assertThrows(IllegalArgumentException.class, () -> changeGroups("[]", "oidc"));
        assertEquals(1, changeGroups("[b, a]", "oidc").size());
        assertEquals(1, changeGroups("[b]", "token").size());
    }

    @Test
    void anUnattendedCallerKeepsTheTokensOfAPrunedUser() {
        TeamsDiff diff = applier("token")
                .compareKeepingTokens(Teams.NONE, entry -> entry.label().endsWith("web"));
        assertEquals(List.of("change user web: read [\"web/\"] -> none (also for its 1 token)"), diff.changes());
    }

    @Test
    void theCallersSubjectCannotGoToAUserWithFewerRights() {
        String file = "users: [{name: ann, role: %s, oidc_subjects: [ann]}]";

        assertThrows(IllegalArgumentException.class, () -> compare(file.formatted("viewer"), "oidc"));
        assertEquals(1, compare(file.formatted("operator"), "oidc").size());
    }
}
