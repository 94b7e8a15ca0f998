package io.trivet.oidc;

import static io.trivet.fixture.Waits.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import io.trivet.auth.AuthenticationException;
import io.trivet.auth.Authenticator;
import io.trivet.auth.Credentials;
import io.trivet.auth.Identity;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UsersJson;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.StoredUsers;
import io.trivet.fixture.LimitAssertions;
import io.trivet.fixture.VirtualTime;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(60)
@ExtendWith(VertxExtension.class)
final class OidcVerifierTest {
    private static final UserDirectory USERS = UsersJson.parse(Path.of("users.json"), """
            {"users": [{"name": "admins", "role": "operator", "oidc_groups": ["ops"]},
                       {"name": "staff", "role": "viewer", "oidc_groups": ["all"]},
                       {"name": "shop", "role": "client", "oidc_subjects": ["ada"]}]}
            """);

    private final LimitRegistry limits = LimitRegistry.unread();
    private final ManualClock clock = new ManualClock();
    private Vertx vertx;
    private Context loop;
    private TestOidcProvider provider;
    private String token;
    private OidcVerifier verifier;

    @BeforeEach
    void startProvider(Vertx vertx) {
        this.vertx = vertx;
        loop = vertx.getOrCreateContext();
        provider = new TestOidcProvider(vertx, new HttpServerOptions());
        token = provider.sign(ada());
        verifier = verifierWith(provider.settings());
        provider.warmUp(vertx);
    }

    @Test
    void onlyExplicitSubjectsAndGroupsSelectAUser() {
        assertEquals("shop", userOf(provider.sign(provider.claims("ada", "ops"))));
        assertEquals("admins staff", userOf(provider.sign(provider.claims("bob", "all", "ops"))));
        assertEquals("staff", userOf(provider.sign(provider.claims("bob").put("groups", "all"))));
        assertRejected("has no rights", provider.sign(provider.claims("admins", "admins")));
        assertRejected("has no rights", provider.sign(provider.claims("ops", "ada")));
        assertEquals(
                USERS.entries(),
                UsersJson.parse(Path.of("users.json"), UsersJson.format(USERS)).entries());
    }

    @Test
    void aVerifiedTokenFollowsTheUsersOfTheCluster() {
        Authenticator node =
                new Authenticator(Optional.empty(), Optional.of(() -> USERS), Optional.of(verifier), () -> 0);
        Credentials bob = new Credentials.BearerToken(provider.sign(provider.claims("bob", "ops")));
        Supplier<String> user = () ->
                onLoop(() -> node.authenticate(bob)).await().users().get(0).name();
        assertEquals("admins", user.get());

        node.useCluster(new StoredUsers(2, Bytes.utf8("{\"users\": [], \"removed\": [\"admins\"]}")));
        assertThrows(AuthenticationException.class, user::get);
        node.useCluster(new StoredUsers(3, Bytes.utf8("""
                {"users": [{"name": "guests", "role": "viewer", "oidc_groups": ["ops"]}], "removed": ["admins"]}
                """)));
        assertEquals("guests", user.get());
    }

    @Test
    void claimsAreChecked() {
        long now = clock.wallClockMillis() / 1_000;
        assertRejected("'iss'", provider.sign(ada().put("iss", "https://other.example")));
        assertRejected("'aud'", provider.sign(ada().put("aud", "trivet2")));
        for (String claim : List.of("iss", "aud", "exp", "sub")) {
            assertRejected("'" + claim + "'", provider.sign(ada().putNull(claim)));
        }
        assertRejected("has expired", provider.sign(ada().put("exp", now - 61)));
        assertRejected("not valid yet", provider.sign(ada().put("nbf", now + 62)));
        assertEquals("shop", userOf(provider.sign(ada().put("exp", now - 58).put("nbf", now + 58))));
        assertEquals("shop", userOf(provider.sign(ada().put("aud", List.of("other", "trivet")))));
        JWSHeader.Builder logout = new JWSHeader.Builder(JWSAlgorithm.ES256).type(new JOSEObjectType("logout+jwt"));
        assertRejected("not an access token", TestOidcProvider.sign(ada(), provider.key, logout));
    }

    @Test
    void otherClaimsCanNameTheOwner() {
        verifier = verifierWith(
                provider.settings().put("OIDC_SUBJECT_CLAIM", "email").put("OIDC_GROUPS_CLAIM", "realm.roles"));
        JsonObject claims = ada().put("email", "bob@example.com").put("realm", Map.of("roles", List.of("ops")));

        assertRejected("email_verified", provider.sign(claims));
        assertEquals("admins", userOf(provider.sign(claims.put("email_verified", true))));
    }

    @Test
    void forgedTokensAreRejected() throws Exception {
        RSAKey rsa = new RSAKeyGenerator(2_048).keyID("rsa").generate();
        provider.published.add(rsa);
        assertEquals("shop", userOf(TestOidcProvider.sign(ada(), rsa, new JWSHeader.Builder(JWSAlgorithm.RS256))));
        assertEquals("shop", userOf(token));

        JWK publicKeyAsSecret = new OctetSequenceKey.Builder(rsa.toPublicKey().getEncoded())
                .keyID("rsa")
                .build();
        assertRejected(
                "algorithm",
                TestOidcProvider.sign(ada(), publicKeyAsSecret, new JWSHeader.Builder(JWSAlgorithm.HS256)));
        JWK foreign = TestOidcProvider.newKey("first");
        assertRejected(
                "signature",
                TestOidcProvider.sign(
                        ada(), foreign, new JWSHeader.Builder(JWSAlgorithm.ES256).jwk(foreign.toPublicJWK())));
        String[] parts = token.split("\\.");
        assertRejected(
                "signature",
                parts[0] + "." + Base64URL.encode(provider.claims("eve", "ops").encode()) + "." + parts[2]);
        assertRejected("signature", parts[0] + "." + parts[1] + "." + Base64URL.encode(new byte[64]));
        for (String header : List.of("{\"alg\":\"none\"}", "null", "", "{\"a\":".repeat(2_000))) {
            assertRejected("well-formed", Base64URL.encode(header) + "." + parts[1] + ".");
            assertRejected("well-formed", Base64URL.encode(header) + "." + parts[1] + "." + parts[2]);
        }
    }

    /** Each spelling would take its own place among the remembered tokens. */
    @Test
    void otherSpellingsOfAValidTokenAreRejected() {
        assertEquals("shop", userOf(token));
        int last = token.length() - 1;
        String withUnusedBit = token.substring(0, last) + (char) (token.charAt(last) + 1);
        String withNoise = token.substring(0, last) + "!" + token.charAt(last);

        for (String spelling :
                List.of(token + "!", token + "!!~", token + "=", " " + token, withUnusedBit, withNoise)) {
            assertRejected("well-formed", spelling);
        }
    }

    @Test
    void aCachedTokenExpiresAndFollowsTheUsersFile() {
        userOf(token);

        assertTrue(onLoop(() -> verifier.verify(token, UserDirectory.EMPTY).failed()));
        advance(7_200_000);
        assertRejected("has expired", token);
    }

    @Test
    void anUnknownKeyCausesADownloadOnlyAfterAPause() {
        userOf(token);
        JWK next = TestOidcProvider.newKey("next");
        provider.published.add(next);

        assertRejected("does not publish", TestOidcProvider.sign(ada(), next));
        assertEquals(1, provider.downloads.get());
        advance(ProviderKeys.MIN_PAUSE_MILLIS);
        assertEquals("shop", userOf(TestOidcProvider.sign(ada(), next)));
    }

    @Test
    void aWithdrawnKeyEndsItsCachedTokens() {
        loop.runOnContext(turn -> verifier.start());
        userOf(token);
        provider.published.clear();

        advance(ProviderKeys.REFRESH_MILLIS);
        within(Duration.ofMinutes(1))
                .until(() -> onLoop(() -> !verifier.verify(token, USERS).succeeded()));
        assertRejected("does not publish", token);
    }

    @Test
    void anOutageAffectsOnlyUnknownKeys() {
        provider.behavior = request -> request.connection().close();
        assertUndecided(token);

        provider.behavior = provider::serve;
        advance(ProviderKeys.MIN_PAUSE_MILLIS);
        assertEquals("shop", userOf(token));

        provider.behavior = request -> request.response().end("<html>Maintenance</html>");
        advance(ProviderKeys.MIN_PAUSE_MILLIS);
        assertUndecided(TestOidcProvider.sign(ada(), TestOidcProvider.newKey("next")));
        assertFalse(verifier.areProvidersUp());
        assertEquals("staff", userOf(provider.sign(provider.claims("bob", "all"))));
    }

    @Test
    void aFloodIsBoundedAndDoesNotDelayKnownTokens() {
        userOf(token);
        CountDownLatch floodSent = new CountDownLatch(1);
        vertx.createSharedWorkerExecutor("trivet-oidc")
                .executeBlocking(() -> floodSent.await(1, TimeUnit.MINUTES), false);

        List<Future<Identity>> flood = onLoop(() -> IntStream.range(0, OidcVerifier.MAX_WAITING_REQUESTS)
                .mapToObj(i -> verifier.verify("a.b." + i, USERS))
                .toList());
        assertUndecided("one.too.many");
        assertTrue(onLoop(() -> verifier.verify(token, USERS).succeeded()));

        floodSent.countDown();
        Future.join(flood).otherwiseEmpty().await();
        assertEquals("staff", userOf(provider.sign(provider.claims("bob", "all"))));
        LimitAssertions.assertReachedAndLeft(limits, LimitName.OIDC_CHECKS);
    }

    @Test
    void theCacheDropsTheOldestToken() {
        VerifiedTokens cache = new VerifiedTokens(limits);
        JWKSet keys = new JWKSet();
        for (int i = 0; i <= VerifiedTokens.MAX_TOKENS; i++) {
            cache.add(Bytes.utf8("hash" + i), keys, new OidcIdentity(new Identity.Person("ada", "ada", Set.of()), 1));
        }

        assertTrue(cache.find(Bytes.utf8("hash0"), keys, 0).isEmpty());
        assertTrue(cache.find(Bytes.utf8("hash1"), keys, 0).isPresent());
        assertTrue(cache.find(Bytes.utf8("hash1"), new JWKSet(), 0).isEmpty());
        LimitAssertions.assertReachedAndLeft(limits, LimitName.OIDC_TOKENS);
    }

    private JsonObject ada() {
        return provider.claims("ada");
    }

    private OidcVerifier verifierWith(JsonObject settings) {
        return new OidcVerifier(vertx, clock, TestOidcProvider.read(settings), limits);
    }

    private String userOf(String jwt) {
        return identify(jwt).users().stream().map(User::name).collect(Collectors.joining(" "));
    }

    private Identity identify(String jwt) {
        return onLoop(() -> verifier.verify(jwt, USERS)).await();
    }

    private void assertRejected(String reason, String jwt) {
        String message =
                assertThrows(AuthenticationException.class, () -> userOf(jwt)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    private void assertUndecided(String jwt) {
        assertFalse(assertThrows(Throwable.class, () -> userOf(jwt)) instanceof AuthenticationException);
    }

    private void advance(long millis) {
        loop.runOnContext(turn -> clock.time.runUntil(clock.time.now() + millis));
    }

    private <T> T onLoop(Supplier<T> task) {
        return Future.<T>future(result -> loop.runOnContext(turn -> result.complete(task.get())))
                .await();
    }

    private static final class ManualClock implements Scheduler {
        private final VirtualTime time = new VirtualTime();
        private final long start = System.currentTimeMillis();

        @Override
        public long nowMillis() {
            return time.now();
        }

        @Override
        public long wallClockMillis() {
            return start + time.now();
        }

        @Override
        public Cancellable schedule(long millis, Runnable task) {
            return time.schedule(millis, task);
        }

        @Override
        public void runAtEndOfTurn(Runnable task) {
            schedule(0, task);
        }
    }
}
