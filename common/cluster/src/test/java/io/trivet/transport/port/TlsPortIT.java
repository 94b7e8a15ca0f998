package io.trivet.transport.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.trivet.certs.CertificateAuthority;
import io.trivet.certs.CertificateProfile;
import io.trivet.certs.IssuedCertificate;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.LimitAssertions;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.tls.ReloadingTls;
import io.trivet.transport.cluster.ClusterTls;
import io.trivet.transport.cluster.ClusterTlsSettings;
import io.trivet.transport.cluster.ClusterWarnings;
import io.trivet.transport.cluster.ForeignNode;
import io.trivet.transport.port.ClusterAttacker.Request;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests handshakes with both TLS providers, on a port that answers every event bus frame. */
@Timeout(180)
@ParameterizedClass
@MethodSource("providers")
class TlsPortIT {
    private static final CertificateAuthority AUTHORITY = CertificateAuthority.create();
    private static final Duration NEVER = Duration.ofMinutes(5);

    private final LimitRegistry limits = LimitRegistry.unread();
    private final Vertx local = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final List<Vertx> sessions = new ArrayList<>();
    private final ClusterWarnings warnings = new ClusterWarnings();
    private final SslProvider provider;

    @TempDir
    Path directory;

    TlsPortIT(SslProvider provider) {
        this.provider = provider;
    }

    static List<SslProvider> providers() {
        return OpenSsl.isAvailable() ? List.of(SslProvider.JDK, SslProvider.OPENSSL) : List.of(SslProvider.JDK);
    }

    /** Maps each certificate to the reason for its refusal. */
    static Map<IssuedCertificate, String> unfitCertificates(CertificateAuthority authority) {
        Duration day = Duration.ofDays(1);
        return Map.of(
                CertificateAuthority.create().node("foreign"), "has no valid chain",
                authority.issue(CertificateProfile.node("old"), Duration.ofMinutes(-1)), "expired at",
                authority.client("alice"), "lacks the DNS name",
                authority.issue(
                                new CertificateProfile(
                                        CertificateProfile.Type.NODE, "wildcard", List.of("*.trivet.internal")),
                                day),
                        "lacks the DNS name",
                authority.issue(
                                new CertificateProfile(
                                        CertificateProfile.Type.SERVER, "server", List.of("node.trivet.internal")),
                                day),
                        "needs both key usages");
    }

    @AfterEach
    void close() {
        warnings.close();
        sessions.forEach(session -> session.close().await());
        local.close().await();
    }

    private ClusterTls load(IssuedCertificate issued) {
        return new ClusterTls(issued.writeTo(directory), ClusterTlsSettings.DEFAULT.certificateName(), provider);
    }

    private Vertx session(TlsPort tls) {
        Vertx session = Vertx.builder()
                .withTransport(SameEventLoopTransport.of(local, Optional.of(tls), LimitRegistry.unread(), () -> {}))
                .build();
        sessions.add(session);
        return session;
    }

    private Request listen(ClusterTls tls, Duration timeout) {
        return listen(tls.newPort("BUS_PORT", timeout, limits));
    }

    private Request listen(TlsPort tls) {
        int port = session(tls)
                .createNetServer()
                .connectHandler(
                        socket -> socket.handler(frame -> socket.write("\1")).exceptionHandler(reset -> {}))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        return Request.busMessage(port, "address", Buffer.buffer(new byte[100_000]));
    }

    private Future<Void> send(ClusterTls tls, int port, Duration timeout) {
        NetClient client = session(tls.newPort("BUS_PORT", timeout, limits)).createNetClient();
        return client.connect(port, "127.0.0.1")
                .compose(socket -> socket.write("x"))
                .eventually(client::close);
    }

    @Test
    void unfitCertificatesAreRefusedInBothDirections() throws Exception {
        ClusterTls tls = load(AUTHORITY.node("n"));
        Request request = listen(tls, NEVER);
        assertFalse(ClusterAttacker.withoutCertificate().getsAnswer(request));
        try (ServerSocket rogue = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            for (Map.Entry<IssuedCertificate, String> unfit :
                    unfitCertificates(AUTHORITY).entrySet()) {
                ClusterAttacker attacker = ClusterAttacker.with(unfit.getKey());
                assertFalse(attacker.getsAnswer(request));
                warnings.await(unfit.getValue());
                send(tls, rogue.getLocalPort(), NEVER);
                assertFalse(attacker.receivesData(rogue));
                warnings.await(unfit.getValue());
            }
            send(tls, rogue.getLocalPort(), NEVER);
            assertTrue(ClusterAttacker.with(directory).receivesData(rogue));
        }
    }

    @Test
    void aForgedRecordClosesTheConnection() throws Exception {
        Request request = listen(load(AUTHORITY.node("n")), NEVER);
        assertFalse(ClusterAttacker.with(directory).getsAnswer(request, ClusterAttacker::flipOneBit));
        warnings.await("bytes were changed");
    }

    @Test
    void aRefusedNodeLearnsOfTheRefusal() throws Exception {
        int port = listen(load(AUTHORITY.node("n")), NEVER).port();
        send(load(CertificateAuthority.create().node("early").alsoTrusting(AUTHORITY.certificate())), port, NEVER);
        warnings.await("rejects this node's certificate");
    }

    @Test
    void aResumedSessionIsCheckedAgain() throws Exception {
        ReloadingTls files = load(AUTHORITY.node("n")).files();
        NodeTrustManager trust =
                new NodeTrustManager(files.trustManager(), ClusterTlsSettings.DEFAULT.certificateName());
        // This context keeps its sessions when a certificate becomes unfit, as every context does at an expiry.
        SSLContext context = files.current().newSslContext(trust);
        Request request = listen(new TlsPort(
                "BUS_PORT",
                isClient -> ForeignNode.codec(context, trust, isClient),
                GlobalEventExecutor.INSTANCE,
                NEVER,
                limits));
        ClusterAttacker former = ClusterAttacker.with(directory);
        assertTrue(former.getsAnswer(request));

        CertificateAuthority.create().node("n").writeTo(directory);
        files.reload();

        assertFalse(former.getsAnswer(request));
    }

    @Test
    void aReplacedAuthorityAppliesToNewConnections() throws Exception {
        ClusterTls tls = load(AUTHORITY.node("n"));
        Request request = listen(tls, NEVER);
        ClusterAttacker former = ClusterAttacker.with(AUTHORITY.node("former"));
        assertTrue(former.getsAnswer(request));

        CertificateAuthority next = CertificateAuthority.create();
        next.node("n").writeTo(directory);
        assertTrue(tls.files().reload());

        assertFalse(former.getsAnswer(request));
        send(load(next.node("renewed")), request.port(), NEVER).await();
    }

    @Test
    void anUnfitOwnCertificateIsNeverUsed() {
        ClusterTls tls = load(AUTHORITY.node("n"));
        InvalidSettingsException refused =
                assertThrows(InvalidSettingsException.class, () -> load(AUTHORITY.server("database")));
        assertTrue(refused.getMessage().matches("CLUSTER_CERTS: .* lacks the DNS name .*"), refused.getMessage());

        assertFalse(tls.files().reload());
        send(tls, listen(tls, NEVER).port(), NEVER).await();
    }

    @Test
    void stalledHandshakesTimeOutInBothDirections() throws IOException {
        ClusterTls tls = load(AUTHORITY.node("n"));
        Duration timeout = Duration.ofMillis(50);
        for (Socket socket : ClusterAttacker.openHalf(listen(tls, timeout).port(), 3)) {
            ClusterAttacker.awaitClose(socket);
            socket.close();
        }
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // The type of the failure depends on whether the timeout comes before the write.
            assertThrows(
                    Exception.class,
                    () -> send(tls, frozen.getLocalPort(), timeout).await());
        }
    }

    @Test
    void aFloodDisplacesOnlyItsOwnOldestHandshakes() {
        TlsPort port = load(AUTHORITY.node("n")).newPort("BUS_PORT", NEVER, limits);
        List<TlsHandshake> handshakes = new ArrayList<>();
        List<TlsHandshake> closed = new ArrayList<>();
        for (int i = 0; i < TlsPort.MAX_HANDSHAKES + 2; i++) {
            handshakes.add(accept(port, i == 0 ? "10.0.0.1" : "10.6.6.6", closed));
        }
        assertEquals(handshakes.subList(1, 3), closed);
        handshakes.forEach(TlsHandshake::abort);
        LimitAssertions.assertReachedAndLeft(limits, LimitName.NODE_HANDSHAKES);
    }

    @Test
    void anOversizedHandshakeIsClosed() {
        List<TlsHandshake> closed = new ArrayList<>();
        TlsHandshake handshake =
                accept(load(AUTHORITY.node("n")).newPort("BUS_PORT", NEVER, limits), "10.6.6.6", closed);
        handshake.receive(Unpooled.buffer().writeByte(22).writeZero(TlsHandshake.MAX_BYTES));
        assertEquals(List.of(handshake), closed);
    }

    private static TlsHandshake accept(TlsPort port, String sender, List<TlsHandshake> closed) {
        BusTlsHandler connection = new BusTlsHandler(port);
        new EmbeddedChannel().pipeline().addLast(connection).remove(connection);
        TlsHandshake handshake = port.accept(new InetSocketAddress(sender, 1), connection);
        handshake.onEnd(() -> closed.add(handshake));
        return handshake;
    }
}
