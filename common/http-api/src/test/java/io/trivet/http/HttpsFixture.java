package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.certs.CertificateAuthority;
import io.trivet.certs.CertificateProfile;
import io.trivet.certs.IssuedCertificate;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.secure.Https;
import io.trivet.settings.HttpsSettings;
import io.trivet.settings.HttpsSettings.ClientCertificates;
import io.trivet.tls.ReloadingTls;
import io.trivet.tls.TlsFiles;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts an HTTPS server with new certificates, and makes clients for it. */
abstract class HttpsFixture {
    static final CertificateAuthority AUTHORITY = CertificateAuthority.create();

    /** Runs a test with BoringSSL, and with Java's TLS, which serves if clients may present certificates. */
    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @EnumSource(names = {"OFF", "OPTIONAL"})
    @interface WithBothEngines {}

    @TempDir
    Path directory;

    Https https;
    HttpTestServer server;
    ClientCertificates clientCertificates = ClientCertificates.OFF;
    Duration handshakeTimeout = Duration.ofMinutes(1);
    long handshakeBytes = 16 << 20;
    final LimitRegistry limits = LimitRegistry.unread();
    Authenticator authenticator = new Authenticator(Optional.empty(), Optional.empty(), Optional.empty(), () -> 0);

    Https load(IssuedCertificate certificate, String name) {
        return new Https(
                new HttpsSettings(certificate.writeTo(directory.resolve(name)), clientCertificates),
                handshakeBytes,
                handshakeTimeout,
                limits,
                1);
    }

    HttpTestServer startServer(HttpApiSettings settings) {
        https = load(AUTHORITY.node("w1"), "server");
        HttpApiSettings.Access access = new HttpApiSettings.Access(
                TestSettings.API.access().auth(),
                CertificateProfile.NODE_NAME,
                List.of(),
                clientCertificates == ClientCertificates.REQUIRED);
        server = new HttpTestServer(
                new HttpApiSettings(settings.sizes(), settings.capacity(), settings.timeouts(), access),
                TestSettings.WATCH,
                authenticator,
                Optional.of(https));
        return server;
    }

    void startServer() {
        startServer(TestSettings.API);
    }

    @AfterEach
    void stopServer() {
        Optional.ofNullable(server).ifPresent(HttpTestServer::close);
    }

    void renew(IssuedCertificate certificate) {
        certificate.writeTo(directory.resolve("server"));
        assertTrue(https.certificates().reload());
    }

    SSLContext clientWith(IssuedCertificate certificate) {
        return ReloadingTls.load(TlsFiles.directory("CLIENT", certificate.writeTo(directory.resolve("client"))))
                .current()
                .sslContext();
    }

    SSLContext clientWithoutCertificate() {
        return ReloadingTls.load(new TlsFiles(
                        "CLIENT", Optional.of(directory.resolve("server/ca.crt")), Optional.empty(), Optional.empty()))
                .current()
                .sslContext();
    }

    RawHttpClient connect(SSLContext client, String protocol) {
        RawHttpClient connection = new RawHttpClient(server.port(), client.getSocketFactory());
        tlsOf(connection).setEnabledProtocols(new String[] {protocol});
        return connection;
    }

    static SSLSocket tlsOf(RawHttpClient connection) {
        return (SSLSocket) connection.socket;
    }

    static RawHttpResponse get(RawHttpClient connection, String target, String... headers) {
        return connection
                .send(HttpTestServer.request("GET", target, new byte[0], headers))
                .read();
    }

    static void assertNotServed(RawHttpClient connection) {
        try (connection) {
            assertTrue(connection
                    .trySend(HttpTestServer.request("GET", "/health/live", new byte[0]))
                    .isClosedByServer());
        }
    }
}
