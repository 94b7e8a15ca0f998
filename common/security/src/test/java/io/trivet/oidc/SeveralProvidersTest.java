package io.trivet.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.AuthenticationException;
import io.trivet.auth.Authenticator;
import io.trivet.auth.Credentials;
import io.trivet.auth.Identity;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UsersJson;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.routing.UnavailableException;
import io.trivet.scheduler.VertxScheduler;
import io.trivet.settings.InvalidSettingsException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(60)
@ExtendWith(VertxExtension.class)
final class SeveralProvidersTest {
    private static final UserDirectory USERS = UsersJson.parse(Path.of("users.json"), """
            {"users": [{"name": "shop", "role": "client", "oidc_subjects": ["ada"], "oidc_groups": ["shop"]},
                       {"name": "admins", "role": "operator", "oidc_groups": ["ops"], "emergency": true},
                       {"name": "web", "role": "client", "oidc_subjects": ["pods::web"], "oidc_groups": ["pods::all"]}]}
            """);

    private Vertx vertx;
    private TestOidcProvider people;
    private TestOidcProvider pods;
    private OidcVerifier verifier;

    @BeforeEach
    void startProviders(Vertx vertx) {
        this.vertx = vertx;
        people = new TestOidcProvider(vertx, new HttpServerOptions());
        pods = new TestOidcProvider(vertx, new HttpServerOptions());
        people.warmUp(vertx);
        verifier = verifierWith(withOthers(pods.asOther("pods")));
    }

    @Test
    void aNameOfOneProviderNeverMatchesAnEntryForAnother() {
        assertEquals("shop", userOf(people.sign(people.claims("ada"))));
        assertEquals("web", userOf(pods.sign(pod("web"))));
        assertEquals("web", userOf(pods.sign(pod("other", "all"))));

        assertRejected(
                "subject 'pods::ada' and the groups 'pods::ops', 'pods::shop'", pods.sign(pod("ada", "shop", "ops")));
        assertRejected("has no rights", people.sign(people.claims("web", "all", "pods::all")));
        assertRejected("reserved", people.sign(people.claims("pods::web")));

        verifier = verifierWith(people.settings());
        assertRejected("reserved", people.sign(people.claims("pods::web")));
        assertRejected("has no rights", people.sign(people.claims("web", "pods::all")));
    }

    @Test
    void eachProviderHasItsOwnKeysAndAudience() {
        assertEquals("web", userOf(pods.sign(pod("web"))));

        assertRejected("signature is wrong", pods.sign(people.claims("ada")));
        assertRejected("signature is wrong", people.sign(pod("web")));
        assertRejected("'aud'", pods.sign(pods.claims("web")));
        assertRejected("'aud'", people.sign(people.claims("ada").put("aud", "cluster")));
    }

    @Test
    void anOutageOfOneProviderSparesTheOther() {
        people.behavior = request -> request.connection().close();

        Throwable failure = assertThrows(Throwable.class, () -> userOf(people.sign(people.claims("ada"))));

        assertFalse(failure instanceof AuthenticationException);
        assertEquals("web", userOf(pods.sign(pod("web"))));
    }

    @Test
    void requestsThatWaitForOneProviderLeaveRoomForTheOther() {
        people.behavior = request -> {};
        String waiting = people.sign(people.claims("ada"));
        for (int half = 0; half < 2; half++) {
            for (int i = 0; i < OidcVerifier.MAX_WAITING_REQUESTS / 2; i++) {
                verifier.verify(waiting, USERS);
            }
            // One thread reads the issuers in order, so it has now read those of all earlier tokens.
            assertRejected("well-formed", "a.b.c");
        }

        assertEquals("web", userOf(pods.sign(pod("web"))));
    }

    @Test
    void aSubjectBecomesHarmlessAsAName() {
        String subject = "a\u202eb" + "x".repeat(200);
        String token = people.sign(people.claims(subject, "shop"));

        assertEquals(
                Optional.of(new Identity.Person(subject, "a?b" + "x".repeat(61), Set.of("shop"))),
                verifier.verify(token, USERS).await().person());
    }

    @Test
    void onlyAHarmlessNameReplacesTheSubject() {
        assertEquals("Ada L.", nameOf("Ada L."));
        for (String name : List.of("a\nb", "a\u202eb", "x".repeat(65), "", "pods::web")) {
            assertEquals("ada", nameOf(name));
        }
    }

    /** The cluster may have removed the person's other users. */
    @Test
    void aNodeWithoutTheClusterMapAdmitsOnlyTheEmergencyOperator() {
        Authenticator node =
                new Authenticator(Optional.empty(), Optional.of(() -> USERS), Optional.of(verifier), () -> 0);
        Credentials both = new Credentials.BearerToken(people.sign(people.claims("bob", "shop", "ops")));
        Credentials one = new Credentials.BearerToken(people.sign(people.claims("bob", "shop")));

        assertEquals(
                List.of("admins"),
                node.authenticate(both).await().users().stream().map(User::name).toList());
        assertThrows(UnavailableException.class, () -> node.authenticate(one).await());
    }

    @Test
    void unsafeSettingsAreRefused() {
        for (String others : List.of(
                "pods issuer=http://a.example audience=a",
                "pods issuer=https://a.example",
                "pods issuer=https://a.example audience=a audiense=b",
                "issuer=https://a.example audience=a",
                "a::b issuer=https://a.example audience=a",
                pods.asOther("a") + ", a issuer=https://a.example audience=a",
                people.asOther("twin"))) {
            assertThrows(InvalidSettingsException.class, () -> TestOidcProvider.read(withOthers(others)), others);
        }
    }

    private JsonObject withOthers(String others) {
        return people.settings().put("OIDC_OTHER_PROVIDERS", others);
    }

    private JsonObject pod(String subject, String... groups) {
        return pods.claims(subject, groups).put("aud", "cluster");
    }

    private OidcVerifier verifierWith(JsonObject settings) {
        return Future.<OidcVerifier>future(result -> vertx.runOnContext(turn -> result.complete(new OidcVerifier(
                        vertx,
                        VertxScheduler.forCurrentEventLoop(vertx),
                        TestOidcProvider.read(settings),
                        LimitRegistry.unread()))))
                .await();
    }

    private String nameOf(String username) {
        String token = people.sign(people.claims("ada").put("preferred_username", username));
        Identity identity = verifier.verify(token, USERS).await();
        return identity.person().orElseThrow().name();
    }

    private String userOf(String token) {
        return verifier.verify(token, USERS).await().users().get(0).name();
    }

    private void assertRejected(String reason, String token) {
        String message =
                assertThrows(AuthenticationException.class, () -> userOf(token)).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
