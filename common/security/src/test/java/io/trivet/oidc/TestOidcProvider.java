package io.trivet.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.factories.DefaultJWSSignerFactory;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.trivet.auth.OidcProvider;
import io.trivet.auth.OidcSettings;
import io.trivet.settings.Configuration;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A small OpenID Connect provider on a real HTTP port. It stops with its Vert.x instance. */
public final class TestOidcProvider {
    static {
        // Vert.x reads this for the first server of a JVM. Later tests of the HTTP API depend on it.
        System.setProperty("vertx.disableWebsockets", "true");
    }

    final JWK key = newKey("first");
    final List<JWK> published = new CopyOnWriteArrayList<>(List.of(key));
    final AtomicInteger downloads = new AtomicInteger();
    final JsonObject discovery = new JsonObject(new ConcurrentHashMap<>());
    volatile Consumer<HttpServerRequest> behavior = this::serve;
    private final String issuer;

    public TestOidcProvider(Vertx vertx, HttpServerOptions options) {
        HttpServer server = vertx.createHttpServer(options)
                .requestHandler(request -> behavior.accept(request))
                .listen(0, "127.0.0.1")
                .await();
        issuer = (options.isSsl() ? "https" : "http") + "://127.0.0.1:" + server.actualPort() + "/realm/";
        discovery.put("issuer", issuer).put("jwks_uri", issuer + "keys");
    }

    void serve(HttpServerRequest request) {
        switch (request.path()) {
            case "/realm/.well-known/openid-configuration" -> request.response().end(discovery.encode());
            case "/realm/keys" -> {
                downloads.incrementAndGet();
                request.response().end(new JWKSet(published).toString());
            }
            default -> request.response().setStatusCode(404).end();
        }
    }

    public JsonObject settings() {
        return JsonObject.of("OIDC_ISSUER", issuer, "OIDC_AUDIENCE", "trivet");
    }

    /** Returns this provider as an item of {@code OIDC_OTHER_PROVIDERS}. */
    String asOther(String name) {
        return name + " issuer=" + issuer + " audience=cluster";
    }

    /** The first download loads many classes, which must not count towards a verifier's time limit. */
    public void warmUp(Vertx vertx) {
        new OidcDiscovery(vertx, read(settings()).get(0), 50_000).downloadKeys().await();
        downloads.set(0);
    }

    public static List<OidcProvider> read(JsonObject settings) {
        return OidcSettings.read(Configuration.read(settings, Map.of(), List.of(OidcSettings.GROUP)))
                .providers();
    }

    public JsonObject claims(String subject, String... groups) {
        return JsonObject.of("iss", issuer, "aud", "trivet", "sub", subject, "groups", List.of(groups))
                .put("exp", Instant.now().getEpochSecond() + 3_600);
    }

    public String sign(JsonObject claims) {
        return sign(claims, key);
    }

    static String sign(JsonObject claims, JWK key) {
        return sign(claims, key, new JWSHeader.Builder(JWSAlgorithm.ES256));
    }

    static String sign(JsonObject claims, JWK key, JWSHeader.Builder header) {
        try {
            JWSObject token = new JWSObject(header.keyID(key.getKeyID()).build(), new Payload(claims.encode()));
            token.sign(new DefaultJWSSignerFactory().createJWSSigner(key));
            return token.serialize();
        } catch (JOSEException failure) {
            throw new AssertionError(failure);
        }
    }

    static JWK newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException failure) {
            throw new AssertionError(failure);
        }
    }
}
