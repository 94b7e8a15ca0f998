package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.trivet.certs.CertificateAuthority;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.settings.HostPort;
import io.trivet.transport.port.ClusterPortsTest;
import io.trivet.transport.port.SameEventLoopTransport;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests that the log does not mislead an operator. */
@Timeout(120)
class ClusterLogIT {
    private static final String HOST = "127.0.0.1";

    private final Vertx vertx = Vertx.vertx();
    private final Logger memberLog = (Logger) LoggerFactory.getLogger(HazelcastMember.class);
    private final List<ClusterConnection> nodes = new ArrayList<>();

    @AutoClose
    private final ClusterWarnings warnings = new ClusterWarnings();

    @AfterEach
    void stop() {
        memberLog.setLevel(null);
        memberLog.detachAndStopAllAppenders();
        Future.join(nodes.stream().map(node -> node.stop()).toList()).await();
        vertx.close().await();
    }

    /** The kernel resets a connection of a killed process if it has unread bytes. */
    @Test
    void aResetOfTheEventBusIsNotAnErrorInEitherDirection() throws IOException {
        Vertx session = Vertx.builder()
                .withTransport(SameEventLoopTransport.of(vertx, Optional.empty(), LimitRegistry.unread(), () -> {}))
                .build();
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            NetClient client = session.createNetClient();
            NetSocket outgoing = client.connect(other.getLocalPort(), HOST).await();
            reset(other.accept(), outgoing);
            client.close().await();

            Promise<NetSocket> incoming = Promise.promise();
            int port = session.createNetServer()
                    .connectHandler(incoming::complete)
                    .listen(0, HOST)
                    .await()
                    .actualPort();
            reset(new Socket(HOST, port), incoming.future().await());
        } finally {
            session.close().await();
        }
        assertFalse(warnings.contains("reset"));
    }

    private static void reset(Socket otherEnd, NetSocket ownEnd) throws IOException {
        Promise<Void> closed = Promise.promise();
        ownEnd.closeHandler(closed::complete);
        otherEnd.setSoLinger(true, 0);
        otherEnd.close();
        closed.future().await();
    }

    @Test
    void onlyANodeThatFindsAnotherNodeReportsAJoin(@TempDir Path directory) throws IOException {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        memberLog.addAppender(lines);
        memberLog.setLevel(Level.INFO);
        CertificateAuthority authority = CertificateAuthority.create();
        int seed = ClusterTestPorts.choose();

        start(authority, directory.resolve("first"), seed, seed);
        start(CertificateAuthority.create(), directory.resolve("foreign"), ClusterTestPorts.choose(), seed);
        assertEquals(0, countJoins(lines));

        start(authority, directory.resolve("second"), ClusterTestPorts.choose(), seed);
        assertEquals(1, countJoins(lines));
    }

    @Test
    void bothSidesExplainAnotherVersionOfHazelcast(@TempDir Path directory) throws Exception {
        int seed = ClusterTestPorts.choose();
        start(CertificateAuthority.create(), directory, seed, seed);
        String[] options = {"-Dcertificates=" + directory, "-Dhazelcast.internal.override.version=5.99.0"};
        try (ClusterTestProcess newer =
                ClusterTestProcess.start("newer", ClusterTestPorts.choose(), "" + seed, options)) {
            String reason = newer.await("failed", 0);
            assertTrue(
                    reason.matches("permanently .* Hazelcast 5.99, but the running nodes have Hazelcast 5.7.*"),
                    reason);
        }
        warnings.await("it has Hazelcast 5.99, but this cluster has Hazelcast 5.7");
        assertFalse(warnings.contains("Refused a node"), "one warning is enough");
    }

    private static long countJoins(ListAppender<ILoggingEvent> lines) {
        return lines.list.stream()
                .filter(line -> line.getMessage().startsWith("Joined the cluster"))
                .count();
    }

    private void start(CertificateAuthority authority, Path files, int port, int seed) throws IOException {
        String name = files.getFileName().toString();
        ClusterTlsSettings tls =
                ClusterTestMain.tlsSettings(Optional.of(authority.node(name).writeTo(files)));
        ClusterSettings settings = new ClusterSettings(
                "test", HOST, port, List.of(new HostPort(HOST, seed)), Optional.of(0), Duration.ofSeconds(30), tls);
        ClusterConnection node = new ClusterConnection(vertx, name, settings);
        nodes.add(node);
        node.start(new ClusterPortsTest.NoListener()).await();
    }
}
