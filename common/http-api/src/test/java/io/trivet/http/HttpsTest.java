package io.trivet.http;

import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.certs.CertificateAuthority;
import io.trivet.certs.CertificateProfile;
import io.trivet.certs.IssuedCertificate;
import io.trivet.http.secure.Https;
import io.trivet.settings.HttpsSettings;
import io.trivet.settings.HttpsSettings.ClientCertificates;
import io.trivet.settings.InvalidSettingsException;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests TLS versions, client certificates, renewal, and the client with which nodes call each other. */
class HttpsTest extends HttpsFixture {
    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void takesALargeValueRightAfterTheHandshake(String protocol) {
        startServer();
        byte[] value = new byte[1 << 20];
        new Random(1).nextBytes(value);
        try (RawHttpClient client = connect(clientWithoutCertificate(), protocol)) {
            client.send(HttpTestServer.request("PUT", "/v1/kv/a", value)).read().is(201);

            assertArrayEquals(
                    value, get(client, "/v1/kv/a", "Connection: close").body());
        }
    }

    @Test
    void tellsAPlainClientToUseHttps() {
        startServer();
        try (RawHttpClient plain = new RawHttpClient(server.port())) {
            assertTrue(get(plain, "/health/live").is(400).text().contains("https://"));
            assertTrue(plain.isClosedByServer());
        }
    }

    @WithBothEngines
    void rejectsCiphersWithoutAuthenticatedEncryption(ClientCertificates mode) {
        clientCertificates = mode;
        startServer();
        RawHttpClient client = connect(clientWithoutCertificate(), "TLSv1.2");
        tlsOf(client).setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256"});

        assertNotServed(client);
    }

    @WithBothEngines
    void rejectsRenegotiation(ClientCertificates mode) throws IOException {
        clientCertificates = mode;
        startServer();
        RawHttpClient client = connect(clientWithoutCertificate(), "TLSv1.2");
        get(client, "/health/live").is(200);

        tlsOf(client).startHandshake();

        assertNotServed(client);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void requiresATrustedCertificateExceptForHealthChecks(String protocol) {
        clientCertificates = ClientCertificates.REQUIRED;
        authenticator = new Authenticator(Optional.of("secret"), Optional.empty(), Optional.empty(), () -> 0);
        startServer();
        try (RawHttpClient probe = connect(clientWithoutCertificate(), protocol);
                RawHttpClient alice = connect(clientWith(AUTHORITY.client("alice")), protocol)) {
            get(probe, "/health/live").is(200);
            for (String target : List.of("/v1/kv/a", "/kv/a", "/metrics", "/v1/watch", "/unknown")) {
                get(probe, target, "Authorization: Bearer secret").is(401);
            }
            get(alice, "/v1/kv/a").is(401);
            get(alice, "/v1/kv/a", "Authorization: Bearer secret").is(404);
        }
        IssuedCertificate foreign =
                CertificateAuthority.create().client("alice").alsoTrusting(AUTHORITY.certificate());
        assertNotServed(connect(clientWith(foreign), protocol));
        assertNotServed(connect(clientWith(AUTHORITY.server("db1")), protocol));
    }

    @Test
    void requiresACertificateEvenWithoutUsers() {
        clientCertificates = ClientCertificates.REQUIRED;
        startServer();
        try (RawHttpClient stranger = connect(clientWithoutCertificate(), "TLSv1.3")) {
            get(stranger, "/v1/kv/a").is(401);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aClientOfARemovedAuthorityCannotResumeItsSession(String protocol) {
        clientCertificates = ClientCertificates.OPTIONAL;
        startServer();
        CertificateAuthority next = CertificateAuthority.create();
        SSLContext alice = clientWith(AUTHORITY.client("alice").alsoTrusting(next.certificate()));
        try (RawHttpClient first = connect(alice, protocol);
                RawHttpClient resumed = connect(alice, protocol)) {
            get(first, "/v1/kv/a").is(404);
            get(resumed, "/v1/kv/a").is(404);

            renew(next.node("w1"));

            assertNotServed(connect(alice, protocol));
        }
    }

    @Test
    void renewsUnderLoadWithoutAFailedRequest() throws Exception {
        startServer();
        SSLContext client = clientWithoutCertificate();
        IssuedCertificate last = AUTHORITY.node("w1");
        server.put("/v1/kv/a", "1").is(201);

        CompletableFuture<Void> renewals = CompletableFuture.runAsync(
                () -> List.of(AUTHORITY.node("w1"), AUTHORITY.node("w1"), last).forEach(this::renew));
        while (!renewals.isDone()) {
            try (RawHttpClient fresh = connect(client, "TLSv1.3")) {
                get(fresh, "/v1/kv/a").is(200);
            }
        }
        renewals.join();

        server.get("/v1/kv/a").is(200);
        try (RawHttpClient fresh = connect(client, "TLSv1.3")) {
            assertEquals(last.certificate(), tlsOf(fresh).getSession().getPeerCertificates()[0]);
        }
    }

    @Test
    void aNodeAcceptsOnlyItsClusterOrTheRightHost() {
        clientCertificates = ClientCertificates.REQUIRED;
        startServer();
        Https controller = load(AUTHORITY.node("c1"), "controller");

        renew(validOnlyFor(CertificateProfile.NODE_NAME));
        assertTrue(isServed(controller));
        renew(validOnlyFor("127.0.0.1"));
        assertTrue(isServed(controller));
        renew(validOnlyFor("localhost", "other.example"));
        assertFalse(isServed(controller));
        renew(CertificateAuthority.create().node("w1").alsoTrusting(AUTHORITY.certificate()));
        assertFalse(isServed(controller));
    }

    @Test
    void needsAuthoritiesOnlyForClientCertificates() throws IOException {
        startServer();
        Path files = directory.resolve("server");
        Files.delete(files.resolve("ca.crt"));

        assertTrue(
                isServed(new Https(new HttpsSettings(files, ClientCertificates.OFF), 1, handshakeTimeout, limits, 1)));
        assertThrows(
                InvalidSettingsException.class,
                () -> new Https(new HttpsSettings(files, ClientCertificates.OPTIONAL), 1, handshakeTimeout, limits, 1));
    }

    @Test
    void refusesToServeWithAClientsCertificate() {
        assertThrows(InvalidSettingsException.class, () -> load(AUTHORITY.client("alice"), "alice"));
    }

    private static IssuedCertificate validOnlyFor(String... hosts) {
        return AUTHORITY.issue(
                new CertificateProfile(CertificateProfile.Type.NODE, "w1", List.of(hosts)), Duration.ofDays(1));
    }

    private boolean isServed(Https caller) {
        HttpClient client = server.vertx.createHttpClient(caller.clientOptions());
        try {
            return await(client.request(
                            new RequestOptions().setAbsoluteURI("https://127.0.0.1:" + server.port() + "/v1/kv/a"))
                    .compose(request -> request.send())
                    .map(response -> response.statusCode() == 404)
                    .otherwise(false));
        } finally {
            await(client.close());
        }
    }
}
