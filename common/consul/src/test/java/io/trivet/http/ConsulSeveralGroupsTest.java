package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Identity;
import io.trivet.auth.UsersJson;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Uses sessions as a person with several users. A token is the list of the person's groups. */
final class ConsulSeveralGroupsTest extends ConsulFixture {
    private static final String ANN = "X-Consul-Token: audit,shop,ads";

    ConsulSeveralGroupsTest() {
        users = UsersJson.parse(Path.of("users.json"), """
                {"users": [
                  {"name": "audit", "role": "viewer", "read": [""], "oidc_groups": ["audit"]},
                  {"name": "shop", "role": "client", "read": ["shop/"], "write": ["shop/"], "oidc_groups": ["shop"]},
                  {"name": "ads", "role": "client", "read": ["ads/"], "write": ["ads/"], "oidc_groups": ["ads"]}]}
                """);
        verifier = Optional.of((token, known) -> Future.succeededFuture(new Identity(
                known.byOidcNames("1", Set.of(token.split(","))), "oidc", Optional.empty(), Optional.empty())));
    }

    @Test
    void aSessionLocksTheKeysOfEachUser() {
        String id = session("release", 0, ANN);

        put("kv/shop/a?acquire=" + id, "", ANN).hasBody("true");
        put("kv/ads/a?acquire=" + id, "", ANN).hasBody("true");
        put("kv/ads/b?acquire=" + id, "", "X-Consul-Token: audit,ads").is(403);
        put("kv/other?acquire=" + id, "", ANN).is(403);
    }

    @Test
    void aPersonManagesTheSessionsOfEachUser() {
        String id = session("release", 0, "X-Consul-Token: ads");

        assertTrue(get("session/list", ANN).is(200).text().contains(id));
        put("session/renew/" + id, "", ANN).is(200);
        put("session/destroy/" + id, "", "X-Consul-Token: audit,shop").is(403);
        put("session/destroy/" + id, "", ANN).hasBody("true");
    }
}
