package io.trivet.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import io.trivet.certs.CertificateAuthority;
import io.trivet.certs.CertificateProfile;
import io.trivet.settings.InvalidSettingsException;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@ExtendWith(VertxExtension.class)
final class OidcDiscoveryIT {
    private Vertx vertx;
    private TestOidcProvider provider;

    @BeforeEach
    void startProvider(Vertx vertx) {
        this.vertx = vertx;
        provider = new TestOidcProvider(vertx, new HttpServerOptions());
    }

    @Test
    void httpsNeedsTheRightAuthorityAndHost(@TempDir Path directory) {
        CertificateAuthority authority = CertificateAuthority.create();
        Path good = authority.server("provider").writeTo(directory.resolve("good"));
        CertificateProfile elsewhere =
                new CertificateProfile(CertificateProfile.Type.SERVER, "other", List.of("other.example"));
        Path wrongHost = authority.issue(elsewhere, Duration.ofDays(1)).writeTo(directory.resolve("other"));
        String file = good.resolve("ca.crt").toString();
        TestOidcProvider secure = withCertificate(good);

        assertEquals(1, download(secure.settings().put("OIDC_CA", file)).size());
        assertFails("SSL", secure.settings());
        assertFails("SSL", withCertificate(wrongHost).settings().put("OIDC_CA", file));
        secure.discovery.put("jwks_uri", provider.discovery.getString("jwks_uri"));
        assertFails("is not an https URL", secure.settings().put("OIDC_CA", file));
    }

    @Test
    void badResponsesAreRejected() {
        provider.discovery.put("jwks_uri", "file:///keys");
        assertFails("is not an https URL", provider.settings());
        provider.discovery.put("issuer", "https://other.example");
        assertFails("differs from the configured issuer", provider.settings());
        provider.behavior = request -> request.response().setChunked(true).write(" ".repeat(300_000));
        assertFails("sent more than", provider.settings());
        provider.behavior = request ->
                request.response().setStatusCode(302).putHeader("Location", "/").end();
        assertFails("status 302", provider.settings());
    }

    @Test
    void anEndlessResponseTimesOut() {
        provider.behavior = request -> {
            request.response().setChunked(true);
            vertx.setPeriodic(10, tick -> request.response().write(" "));
        };
        OidcDiscovery discovery = new OidcDiscovery(
                vertx, TestOidcProvider.read(provider.settings()).get(0), 200);

        assertThrows(Exception.class, () -> discovery.downloadKeys().await());
    }

    @Test
    void weakKeysAreIgnored() throws Exception {
        provider.published.add(new RSAKeyGenerator(512, true).generate());

        assertEquals(
                List.of(provider.key.toPublicJWK()),
                download(provider.settings()).getKeys());
    }

    @Test
    void unsafeSettingsAreRejected() {
        for (String issuer : List.of(
                "http://id.example",
                "http://127.0.0.1.example",
                "http://localhost@id.example",
                "https://id.example?a",
                "urn:id")) {
            assertThrows(
                    InvalidSettingsException.class,
                    () -> TestOidcProvider.read(provider.settings().put("OIDC_ISSUER", issuer)),
                    issuer);
        }
        assertFails("needs OIDC_AUDIENCE", provider.settings().putNull("OIDC_AUDIENCE"));
        assertFails("need OIDC_ISSUER", provider.settings().putNull("OIDC_ISSUER"));
    }

    private TestOidcProvider withCertificate(Path directory) {
        PemKeyCertOptions pem =
                new PemKeyCertOptions().setCertPath(directory + "/tls.crt").setKeyPath(directory + "/tls.key");
        return new TestOidcProvider(vertx, new HttpServerOptions().setSsl(true).setKeyCertOptions(pem));
    }

    private JWKSet download(JsonObject settings) {
        return new OidcDiscovery(vertx, TestOidcProvider.read(settings).get(0), 30_000)
                .downloadKeys()
                .await();
    }

    private void assertFails(String reason, JsonObject settings) {
        String failure = assertThrows(Throwable.class, () -> download(settings)).toString();
        assertTrue(failure.contains(reason), failure);
    }
}
