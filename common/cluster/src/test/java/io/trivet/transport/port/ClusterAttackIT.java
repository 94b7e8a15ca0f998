package io.trivet.transport.port;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.map.IMap;
import io.trivet.certs.CertificateAuthority;
import io.trivet.certs.IssuedCertificate;
import io.trivet.fixture.Waits;
import io.trivet.settings.HostPort;
import io.trivet.tls.ReloadingTls;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.transport.cluster.ClusterSettings;
import io.trivet.transport.cluster.ClusterTestMain;
import io.trivet.transport.cluster.ClusterTestPorts;
import io.trivet.transport.cluster.ClusterTlsSettings;
import io.trivet.transport.cluster.ClusterWarnings;
import io.trivet.transport.cluster.NodeDiscovery;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.port.ClusterAttacker.Request;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Attacks a node that uses TLS. It exchanges messages with a second node all the time, and none may get lost. */
@Timeout(120)
class ClusterAttackIT {
    private static final CertificateAuthority AUTHORITY = CertificateAuthority.create();
    private static final String CLUSTER = "attacked";
    private static final String TOPIC = "news";
    private static final Buffer FORGED = Buffer.buffer("forged");
    private static final Buffer GENUINE = Buffer.buffer("genuine");
    private static final BlockingQueue<Buffer> INBOX = new LinkedBlockingQueue<>();
    private static final Semaphore TRAFFIC = new Semaphore(0);
    private static final AtomicInteger SENT = new AtomicInteger();

    @TempDir
    static Path directory;

    private static Vertx vertx;
    private static ClusterConnection victim;
    private static ClusterConnection sender;
    private static int clusterPort;
    private static int busPort;
    private static ClusterAttacker insider;
    private final ClusterWarnings warnings = new ClusterWarnings();

    @BeforeAll
    static void start() throws IOException {
        vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        insider = ClusterAttacker.with(AUTHORITY.node("insider"));
        clusterPort = ClusterTestPorts.choose();
        busPort = ClusterTestPorts.choose();
        victim = node("victim", clusterPort, busPort);
        victim.subscribe(TOPIC, Runnable::run, INBOX::add);
        victim.start(new ClusterPortsTest.NoListener()).await();
        sender = node("sender", ClusterTestPorts.choose(), 0);
        sender.start(new ClusterPortsTest.NoListener()).await();
        Waits.awaitInCluster(() -> victim.memberCount() == 2 && sender.memberCount() == 2);
        vertx.setPeriodic(20, timer -> {
            SENT.addAndGet(2);
            sender.send(EventBusAddresses.remote("victim", victim.session(), "traffic"), GENUINE);
            victim.send(EventBusAddresses.remote("sender", sender.session(), "traffic"), GENUINE);
        });
    }

    private static ClusterConnection node(String name, int port, int bus) {
        ClusterTlsSettings tls =
                ClusterTestMain.tlsSettings(Optional.of(AUTHORITY.node(name).writeTo(directory.resolve(name))));
        List<HostPort> seeds = List.of(new HostPort("127.0.0.1", clusterPort));
        ClusterConnection node = new ClusterConnection(
                vertx,
                name,
                new ClusterSettings(CLUSTER, "127.0.0.1", port, seeds, Optional.of(bus), Duration.ofSeconds(30), tls));
        node.listen("traffic", Runnable::run, body -> TRAFFIC.release());
        return node;
    }

    @AfterEach
    void theNodesAreUndisturbed() throws InterruptedException {
        warnings.close();
        sender.publish(TOPIC, GENUINE);
        assertEquals(GENUINE, INBOX.take());
        assertNull(INBOX.poll());
        assertTrue(TRAFFIC.tryAcquire(SENT.getAndSet(0), 30, TimeUnit.SECONDS));
        assertEquals(
                2, victim.counters().joins().sum() + sender.counters().joins().sum());
    }

    @AfterAll
    static void stop() {
        Future.join(victim.stop(), sender.stop()).await();
        vertx.close().await();
    }

    private static List<Request> onBothPorts(Buffer body) {
        return List.of(Request.hazelcastGreeting(clusterPort), Request.busMessage(busPort, TOPIC, body));
    }

    private static void assertGetsIn(ClusterAttacker attacker) throws Exception {
        for (Request request : onBothPorts(GENUINE)) {
            assertTrue(attacker.getsAnswer(request));
        }
        assertEquals(GENUINE, INBOX.take());
    }

    private void assertRefused(ClusterAttacker attacker, String warning) throws Exception {
        for (Request request : onBothPorts(FORGED)) {
            assertFalse(attacker.getsAnswer(request), warning);
            warnings.await(warning);
        }
    }

    private static HazelcastInstance hazelcastOfVictim() {
        return Hazelcast.getAllHazelcastInstances().stream()
                .filter(each -> each.getCluster().getLocalMember().getAddress().getPort() == clusterPort)
                .findAny()
                .orElseThrow();
    }

    @Test
    void eachUnfitCertificateIsRefusedWithItsReason() throws Exception {
        assertRefused(ClusterAttacker.withoutTls(), "does not use TLS");
        assertRefused(ClusterAttacker.withoutCertificate(), "TLS failed");
        for (Map.Entry<IssuedCertificate, String> unfit :
                TlsPortIT.unfitCertificates(AUTHORITY).entrySet()) {
            assertRefused(ClusterAttacker.with(unfit.getKey()), unfit.getValue());
        }
        assertGetsIn(insider);
    }

    @Test
    void foreignNodesCannotJoinOrPublish() throws Exception {
        List<FutureTask<Boolean>> joins = Stream.of(
                        ClusterAttacker.withoutTls(),
                        ClusterAttacker.with(CertificateAuthority.create().node("foreign")),
                        ClusterAttacker.with(AUTHORITY.client("alice")))
                .map(attacker ->
                        new FutureTask<>(() -> attacker.joinsAndPublishes(CLUSTER, clusterPort, TOPIC, FORGED)))
                .toList();
        joins.forEach(join -> new Thread(join).start());

        assertTrue(insider.joinsAndPublishes(CLUSTER, clusterPort, TOPIC, GENUINE));
        assertEquals(GENUINE, INBOX.take());
        for (FutureTask<Boolean> join : joins) {
            assertFalse(join.get());
        }
    }

    @Test
    void hazelcastSendsNothingToARogueServer() throws IOException {
        assertFalse(receivesFromHazelcast(
                ClusterAttacker.with(CertificateAuthority.create().node("rogue"))));
        assertFalse(receivesFromHazelcast(ClusterAttacker.with(AUTHORITY.server("database"))));
        assertTrue(receivesFromHazelcast(insider));
    }

    private static boolean receivesFromHazelcast(ClusterAttacker attacker) throws IOException {
        try (ServerSocket rogue = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            connectHazelcastTo(rogue);
            return attacker.receivesData(rogue);
        }
    }

    private static void connectHazelcastTo(ServerSocket server) throws IOException {
        ((HazelcastInstanceProxy) hazelcastOfVictim())
                .getOriginal()
                .node
                .getServer()
                .getConnectionManager(EndpointQualifier.MEMBER)
                .getOrConnect(new Address("127.0.0.1", server.getLocalPort()));
    }

    @Test
    void aHandshakeWithAFrozenNodeUsesNoCpu() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            connectHazelcastTo(frozen);

            // The threads may still be closing the connections of an earlier test.
            assertTrue(
                    LongStream.generate(ClusterAttackIT::ioMillisInNextSecond)
                            .limit(5)
                            .anyMatch(used -> used < 150),
                    "an I/O thread spins");
        }
    }

    private static long ioMillisInNextSecond() {
        long before = ClusterTestMain.millisOfIoThreads();
        vertx.timer(1_000).await();
        return ClusterTestMain.millisOfIoThreads() - before;
    }

    @Test
    void replayedAndMutatedTrafficHasNoEffect() throws Exception {
        for (Request request : onBothPorts(GENUINE)) {
            byte[] recorded = insider.record(request);
            assertFalse(Buffer.buffer(recorded).toString().contains(GENUINE.toString()), "the traffic is readable");
            for (byte[] bytes : List.of(recorded, request.bytes().getBytes())) {
                ClusterAttacker.replay(request.port(), bytes);
                ClusterAttacker.replayMutated(request.port(), bytes, 40);
            }
        }
        assertEquals(GENUINE, INBOX.take(), "only the recorded request arrives");
    }

    @Test
    void tamperingClosesAnAuthenticatedConnection() throws Exception {
        for (Request request : onBothPorts(FORGED)) {
            assertFalse(insider.getsAnswer(request, ClusterAttacker::flipOneBit));
            warnings.await("bytes were changed");
        }
        assertFalse(insider.getsAnswer(
                new Request(busPort, Buffer.buffer(new byte[1]), 1),
                record -> Buffer.buffer(record).appendBytes(record).getBytes()));
        warnings.await("bytes were changed");
    }

    @Test
    void framesAreStillCheckedBehindTls() throws Exception {
        assertFalse(insider.getsAnswer(new Request(busPort, Buffer.buffer().appendInt(-1), 1)));
        warnings.await("a frame claims");
    }

    @Test
    void halfOpenConnectionsCannotKeepANodeOut() throws Exception {
        List<Socket> sockets = new ArrayList<>();
        for (int port : List.of(clusterPort, busPort)) {
            sockets.addAll(ClusterAttacker.openHalf(port, TlsPort.MAX_HANDSHAKES + 50));
        }
        assertGetsIn(insider);
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void largeMessagesPassOnBothPorts() throws InterruptedException {
        byte[] large = new byte[BusFrameDecoder.MAX_FRAME_BYTES - 1_000];
        new Random(1).nextBytes(large);
        sender.publish(TOPIC, Buffer.buffer(large));
        assertArrayEquals(large, INBOX.take().getBytes());

        // The other node owns some of the keys.
        IMap<Integer, byte[]> map = hazelcastOfVictim().getMap("large");
        for (int key = 0; key < 10; key++) {
            byte[] value = Arrays.copyOf(large, key * 100_000);
            map.set(key, value);
            assertArrayEquals(value, map.get(key));
        }
        map.destroy();
    }

    @Test
    void probesGetAnAnswerAndWarnOnlyOfMissingTls() throws Exception {
        List<HostPort> node = List.of(new HostPort("127.0.0.1", clusterPort));
        assertEquals(node, NodeDiscovery.withoutFrozen(node, true, 30_000));
        assertFalse(warnings.contains("does not use TLS"));

        assertEquals(List.of(), NodeDiscovery.withoutFrozen(node, false, 30_000));
        warnings.await("Set CLUSTER_CERTS on this node");
    }

    @Test
    void changedFilesApplyWithinTheSession() throws Exception {
        CertificateAuthority next = CertificateAuthority.create();
        ClusterAttacker newcomer = ClusterAttacker.with(next.node("newcomer"));
        Semaphore reloads = new Semaphore(0);
        victim.withCertificates(files -> files.onChange(loaded -> reloads.release()));

        next.node("victim").alsoTrusting(AUTHORITY.certificate()).writeTo(directory.resolve("victim"));
        reloads.acquire();
        assertGetsIn(newcomer);
        assertGetsIn(insider);

        AUTHORITY.node("victim").writeTo(directory.resolve("victim"));
        victim.withCertificates(ReloadingTls::reload);
        assertRefused(newcomer, "has no valid chain");
    }
}
