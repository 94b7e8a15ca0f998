package io.trivet.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.certs.CertificateAuthority;
import io.trivet.certs.CertificateProfile;
import io.trivet.certs.IssuedCertificate;
import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.LocalSecurity;
import io.trivet.local.cluster.TlsMode;
import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.UserError;
import io.trivet.tls.ReloadingTls;
import io.trivet.tls.TlsFiles;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalSecurityIT {
    @TempDir
    Path data;

    private LocalSecurity prepare() {
        LocalSecurity security = new LocalSecurity(ClusterDirectory.at(data), TlsMode.ALL);
        security.prepareCertificates(ClusterSpec.DEFAULT.controllerNodes());
        security.prepareToken();
        return security;
    }

    private static ClusterSpec restart(ClusterSpec spec, String... arguments) {
        return ClusterSpec.fromJson(spec.toJson()).with(LocalCommandLineTest.overrides(arguments));
    }

    @Test
    void aClusterStaysSecureUntilTlsIsTurnedOff() {
        ClusterSpec secure = restart(ClusterSpec.DEFAULT, "--secure");
        assertEquals("https://127.0.0.1:8000", restart(secure).nodes().get(0).url());
        assertEquals(ClusterSpec.DEFAULT, restart(secure, "--tls", "off"));
        assertThrows(UserError.class, () -> restart(secure, "--tls", "yes"));
        assertThrows(UserError.class, () -> restart(secure, "--secure", "--tls=off"));
        assertThrows(UserError.class, () -> restart(secure, "add", "--secure"));
    }

    @Test
    void aRestartKeepsAValidTokenAndReplacesAnInvalidToken() throws IOException {
        Optional<String> first = prepare().access().authorization();
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve("token"))));
        assertEquals(first, prepare().access().authorization());

        Files.writeString(data.resolve("token"), "revoked");
        assertTrue(prepare().access().authorization().orElseThrow().startsWith("Bearer trivet_"));
    }

    @Test
    void commandsVerifyTheAuthorityAndTheHost() throws IOException {
        CertificateAuthority authority = CertificateAuthority.create();
        Path trusted = authority.node("w1").writeTo(data.resolve("w1")).resolve("ca.crt");
        HttpAccess access = HttpAccess.of(Optional.of(trusted), Optional.empty());
        CertificateProfile elsewhere =
                new CertificateProfile(CertificateProfile.Type.NODE, "w1", List.of("w1.example"));
        Vertx vertx = Vertx.vertx();
        try {
            HttpClient http = vertx.createHttpClient(access.clientOptions());
            int genuine = serve(vertx, authority.node("w1"));
            assertEquals(200, access.open(genuine, "/", 30_000).getResponseCode());
            assertTrue(connects(http, genuine));
            for (IssuedCertificate unfit :
                    List.of(CertificateAuthority.create().node("w1"), authority.issue(elsewhere, Duration.ofDays(1)))) {
                int port = serve(vertx, unfit);
                assertThrows(SSLHandshakeException.class, access.open(port, "/", 30_000)::getResponseCode);
                assertFalse(connects(http, port));
            }
        } finally {
            vertx.close().await();
        }
    }

    private static boolean connects(HttpClient http, int port) {
        return http.request(HttpMethod.GET, port, LocalPorts.HOST, "/")
                .compose(HttpClientRequest::send)
                .map(true)
                .otherwise(false)
                .await();
    }

    private int serve(Vertx vertx, IssuedCertificate certificate) {
        ReloadingTls tls = ReloadingTls.load(TlsFiles.directory("server", certificate.writeTo(data.resolve("server"))));
        return vertx.createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(tls.keyCertOptions()))
                .requestHandler(request -> request.response().end())
                .listen(0, LocalPorts.HOST)
                .await()
                .actualPort();
    }
}
