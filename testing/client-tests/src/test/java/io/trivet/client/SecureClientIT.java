package io.trivet.client;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.trivet.api.WriteOptions;
import io.trivet.certs.CertificateAuthority;
import io.trivet.certs.CertificateProfile;
import io.trivet.certs.IssuedCertificate;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetClusterOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class SecureClientIT {
    private final CertificateAuthority authority = CertificateAuthority.create();

    @TempDir
    Path directory;

    private Vertx vertx;

    @BeforeEach
    void useVertx(Vertx vertx) {
        this.vertx = vertx;
    }

    @Test
    void usesHttpsAndAToken() {
        try (TrivetCluster cluster = TrivetCluster.start(new TrivetClusterOptions().setSecure(true))) {
            TrivetClient client = TrivetClient.create(vertx, cluster.clientOptions());
            assertEquals(1, client.increment("a", 1).await());
            assertEquals("token", client.admin().whoami().await().getString("authenticated_by"));
            TrivetClient stranger =
                    TrivetClient.create(vertx, cluster.clientOptions().setToken("wrong"));
            assertEquals(
                    401,
                    assertThrows(NotDoneException.class, stranger.put("a", "1")::await)
                            .status());
        }
    }

    @Test
    void presentsItsCertificateAndIgnoresPlainUrls() {
        AtomicInteger plainConnections = new AtomicInteger();
        int plain = vertx.createNetServer()
                .connectHandler(socket -> plainConnections.incrementAndGet())
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        String second = serve(authority.server("w3"), JsonObject.of("second", true));
        JsonArray nodes = JsonArray.of(
                JsonObject.of("name", "w2", "id", "x", "url", "http://127.0.0.1:" + plain),
                JsonObject.of("name", "w3", "id", "x", "url", second));
        TrivetClient client =
                clientOf(serve(authority.server("w1"), JsonObject.of("nodes", nodes, "leaders", JsonArray.of("w2"))));
        awaitInCluster(() -> client.admin().cluster().await().containsKey("second"));
        assertEquals(0, plainConnections.get());
    }

    @Test
    void rejectsAForeignAuthorityAndAnotherHost() {
        CertificateProfile elsewhere =
                new CertificateProfile(CertificateProfile.Type.SERVER, "w1", List.of("w1.example.com"));
        for (IssuedCertificate wrong : List.of(
                authority.issue(elsewhere, Duration.ofDays(1)),
                CertificateAuthority.create().server("w1").alsoTrusting(authority.certificate()))) {
            awaitFailure(clientOf(serve(wrong, new JsonObject())), "TLS failed");
        }
    }

    @Test
    void namesTheOptionForAnUnknownAuthority() {
        TrivetClient client = TrivetClient.create(vertx, serve(authority.server("w1"), new JsonObject()));
        awaitFailure(client, "check 'caPath'");
    }

    @Test
    void explainsPlainHttpToAnHttpsPort() {
        HttpServer server = vertx.createHttpServer()
                .requestHandler(request -> request.response().setStatusCode(400).end("This port serves only HTTPS."))
                .listen(0, "127.0.0.1")
                .await();
        TrivetClient client = TrivetClient.create(vertx, "http://127.0.0.1:" + server.actualPort());
        String message =
                assertThrows(NotDoneException.class, client.get("a")::await).getMessage();
        assertTrue(message.contains("Use https://"), message);
    }

    private static void awaitFailure(TrivetClient client, String text) {
        WriteOptions brief = new WriteOptions().setTimeout(Duration.ofMillis(400));
        awaitInCluster(() -> assertThrows(NotDoneException.class, client.put("a", "1", brief)::await)
                .getMessage()
                .contains(text));
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private TrivetClient clientOf(String url) {
        authority.client("alice").writeTo(directory);
        return TrivetClient.create(
                vertx,
                new TrivetClientOptions()
                        .addAddress(url)
                        .setTimeout(Duration.ofSeconds(30))
                        .setCaPath(file("ca.crt"))
                        .setCertPath(file("tls.crt"))
                        .setKeyPath(file("tls.key")));
    }

    /** Starts a server that requires a client certificate and gives the same answer to every request. */
    private String serve(IssuedCertificate certificate, JsonObject answer) {
        String own = UUID.randomUUID().toString();
        certificate.writeTo(directory.resolve(own));
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustOptions(new PemTrustOptions().addCertPath(file(own + "/ca.crt")))
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(file(own + "/tls.crt"))
                        .setKeyPath(file(own + "/tls.key")));
        HttpServer server = vertx.createHttpServer(options)
                .requestHandler(request ->
                        request.response().putHeader("Trivet-Node", "x").end(answer.encode()));
        return "https://127.0.0.1:" + server.listen(0, "127.0.0.1").await().actualPort();
    }
}
