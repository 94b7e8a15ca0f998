package io.trivet.transport.cluster;

import static io.trivet.fixture.Waits.await;
import static io.trivet.fixture.Waits.awaitInCluster;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.multimap.MultiMap;
import io.trivet.settings.HostPort;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.port.BusFrameDecoder;
import io.trivet.transport.port.ClusterPortsTest;
import io.trivet.transport.rpc.ClusterNetwork;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Tests message delivery and remembered routes with two real connections in one JVM. */
@Timeout(60)
final class ClusterConnectionIT {
    private static final Buffer HELLO = Buffer.buffer("hello");

    private final Map<ClusterConnection, ClusterNetwork.Listener> connections = new LinkedHashMap<>();
    private final List<HostPort> seedNodes = new ArrayList<>();
    private Vertx local;

    private static final class RecordingListener extends ClusterPortsTest.NoListener {
        private final BlockingQueue<String> ended = new LinkedBlockingQueue<>();
        private volatile Optional<UUID> cluster = Optional.empty();

        RecordingListener inCluster(int id) {
            cluster = Optional.of(new UUID(0, id));
            return this;
        }

        @Override
        public void onNodeExited(String session) {
            ended.add(session);
        }

        @Override
        public Optional<UUID> clusterId() {
            return cluster;
        }
    }

    @BeforeEach
    void choosePorts() throws IOException {
        local = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        seedNodes.add(new HostPort("127.0.0.1", ClusterTestPorts.choose()));
        seedNodes.add(new HostPort("127.0.0.1", ClusterTestPorts.choose()));
    }

    @AfterEach
    void stopAll() throws Exception {
        await(Future.join(
                connections.keySet().stream().map(ClusterConnection::stop).toList()));
        await(local.close());
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(30, SECONDS);
        assertTrue(next != null, "timed out");
        return next;
    }

    private ClusterConnection connection(int number, ClusterNetwork.Listener listener) {
        return connection(number, "test", Optional.of(0), listener);
    }

    private ClusterConnection connection(
            int number, String clusterName, Optional<Integer> busPort, ClusterNetwork.Listener listener) {
        return connection(number, clusterName, seedNodes.get(number).port(), busPort, listener);
    }

    private ClusterConnection connection(
            int number, String clusterName, int port, Optional<Integer> busPort, ClusterNetwork.Listener listener) {
        ClusterSettings settings = new ClusterSettings(
                clusterName,
                "127.0.0.1",
                port,
                List.copyOf(seedNodes),
                busPort,
                Duration.ofSeconds(5),
                ClusterTlsSettings.DEFAULT);
        ClusterConnection connection = new ClusterConnection(local, "n" + number, settings);
        connections.put(connection, listener);
        return connection;
    }

    private BlockingQueue<Buffer> listen(ClusterConnection connection, String endpoint) {
        BlockingQueue<Buffer> arrived = new LinkedBlockingQueue<>();
        connection.listen(endpoint, Runnable::run, arrived::add);
        return arrived;
    }

    private BlockingQueue<Buffer> subscribe(ClusterConnection connection, String topic) {
        BlockingQueue<Buffer> arrived = new LinkedBlockingQueue<>();
        connection.subscribe(topic, Runnable::run, arrived::add);
        return arrived;
    }

    private Future<Void> start(ClusterConnection connection) {
        return connection.start(connections.get(connection));
    }

    private void startBoth(ClusterConnection one, ClusterConnection two) {
        await(start(one));
        await(start(two));
        awaitInCluster(() -> one.memberCount() == 2 && two.memberCount() == 2);
    }

    @Test
    void registersItsAddressesInHazelcastButDoesNotNeedThem() throws Exception {
        ClusterConnection sender = connection(0, new RecordingListener());
        ClusterConnection receiver = connection(1, new RecordingListener());
        BlockingQueue<Buffer> endpoint = listen(receiver, "main");
        startBoth(sender, receiver);
        String address = EventBusAddresses.remote("n1", receiver.session(), "main");
        MultiMap<String, Object> registrations =
                Hazelcast.getAllHazelcastInstances().iterator().next().getMultiMap("__vertx.subs");
        awaitInCluster(() -> registrations.containsKey(address));

        registrations.clear();
        assertTrue(sender.send(address, HELLO));

        assertEquals(HELLO, next(endpoint));
    }

    @Test
    void publishedMessagesReachAllSubscribers() throws Exception {
        ClusterConnection one = connection(0, new RecordingListener());
        ClusterConnection two = connection(1, new RecordingListener());
        List<BlockingQueue<Buffer>> subscribers =
                List.of(subscribe(one, "news"), subscribe(two, "news"), subscribe(two, "news"));
        startBoth(one, two);

        one.publish("news", HELLO);
        for (BlockingQueue<Buffer> subscriber : subscribers) {
            assertEquals(HELLO, next(subscriber));
        }
    }

    /** Another CLUSTER_NAME keeps Hazelcast from introducing the later nodes. */
    @Test
    void aRememberedPortLeadsOnlyToANodeOfTheSameCluster() throws Exception {
        Optional<Integer> busPort = Optional.of(ClusterTestPorts.choose());
        ClusterConnection staying = connection(0, new RecordingListener().inCluster(1));
        ClusterConnection first = connection(1, "test", busPort, new RecordingListener().inCluster(1));
        startBoth(staying, first);
        await(first.stop());
        awaitInCluster(() -> staying.memberCount() == 1);
        awaitGreetings(staying, 10);

        RecordingListener identity = new RecordingListener().inCluster(2);
        ClusterConnection second = connection(1, "other", busPort, identity);
        BlockingQueue<Buffer> news = subscribe(second, "news");
        await(start(second));
        awaitGreetings(staying, 3);
        staying.publish("news", Buffer.buffer("secret"));
        awaitGreetings(staying, 1);

        identity.inCluster(1);
        awaitInCluster(() -> {
            staying.publish("news", HELLO);
            return !news.isEmpty();
        });
        assertEquals(HELLO, next(news));
        awaitInCluster(() -> staying.splitMillis() > 0);
    }

    @Test
    void aNodeWithAMapAndANewAddressReachesAllNodesThroughOneSeed() throws Exception {
        int silentPort = ClusterTestPorts.chooseWithBusPort();
        ClusterConnection seed =
                connection(0, "test", Optional.of(silentPort + 100), new RecordingListener().inCluster(1));
        ClusterConnection other = connection(1, new RecordingListener().inCluster(1));
        BlockingQueue<Buffer> news = subscribe(other, "news");
        startBoth(seed, other);

        // The later nodes find the seed's bus port, but no Hazelcast.
        seedNodes.clear();
        seedNodes.add(new HostPort("127.0.0.1", silentPort));
        int copyPort = ClusterTestPorts.chooseWithBusPort();
        ClusterConnection copy =
                connection(3, "copy", copyPort, Optional.empty(), new RecordingListener().inCluster(1));
        await(start(copy));
        awaitGreetings(copy, 12);
        copy.publish("news", HELLO);
        awaitGreetings(copy, 4);
        assertTrue(news.isEmpty(), "a copy with another CLUSTER_NAME stays apart");

        int newPort = ClusterTestPorts.chooseWithBusPort();
        // This node gets another bus port, because its default one is taken.
        try (ServerSocket taken = new ServerSocket(newPort + 100, 1, InetAddress.getByName("127.0.0.1"))) {
            ClusterConnection returning = connection(
                    2, "test", taken.getLocalPort() - 100, Optional.empty(), new RecordingListener().inCluster(1));
            await(returning.checkPorts());
            await(start(returning));
            awaitInCluster(() -> {
                returning.publish("news", HELLO);
                return !news.isEmpty();
            });
        }
    }

    /** An idle node sends nothing else. */
    private static void awaitGreetings(ClusterConnection node, int count) {
        long sent = node.counters().sent().sum();
        awaitInCluster(() -> node.counters().sent().sum() >= sent + count);
    }

    private static void awaitBothRegistered() {
        HazelcastInstance any = Hazelcast.getAllHazelcastInstances().iterator().next();
        awaitInCluster(() -> any.getMultiMap("__vertx.subs").valueCount(EventBusAddresses.GREETINGS) == 2);
    }

    /** Hazelcast stops itself after a failed merge. */
    @Test
    @Timeout(180)
    void messagesFlowWhileHazelcastRestartsAndItLeavesNothingBehind() throws Exception {
        ClusterConnection one = connection(0, new RecordingListener());
        ClusterConnection two = connection(1, new RecordingListener());
        BlockingQueue<Buffer> news = subscribe(two, "news");
        startBoth(one, two);
        awaitBothRegistered();
        List<Thread> threads = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("vertx-hazelcast"))
                .toList();
        List<WeakReference<Object>> instances = Hazelcast.getAllHazelcastInstances().stream()
                .map(hazelcast -> new WeakReference<Object>(hazelcast.getCluster()))
                .toList();
        assertFalse(threads.isEmpty());

        Hazelcast.getAllHazelcastInstances()
                .forEach(hazelcast -> hazelcast.getLifecycleService().terminate());
        one.publish("news", HELLO);

        assertEquals(HELLO, next(news));
        awaitInCluster(() ->
                Stream.of(one, two).allMatch(node -> node.counters().joins().sum() > 1 && node.memberCount() == 2));
        // A node refers to its old instance until it has registered in the new one.
        awaitBothRegistered();
        awaitInCluster(() -> threads.stream().noneMatch(Thread::isAlive));
        // Each of the few blocking threads of Vert.x keeps the last instance that it has called, in a thread-local.
        await(Future.all(one.stop(), two.stop()));
        awaitInCluster(() -> {
            System.gc();
            return instances.stream().allMatch(instance -> instance.refersTo(null));
        });
    }

    @Test
    void sendsNothingWithoutASession() throws Exception {
        ClusterConnection connection = connection(0, new RecordingListener());
        assertFalse(connection.send("anywhere", HELLO));
        await(start(connection));
        assertTrue(connection.send("anywhere", HELLO));
        await(connection.stop());
        assertFalse(connection.send("anywhere", HELLO));
        assertFalse(connection.isJoined());
    }

    @Test
    void otherNodesNoticeAnExitAtOnce() throws Exception {
        RecordingListener events = new RecordingListener();
        ClusterConnection watching = connection(0, events);
        await(start(watching));
        ClusterConnection other = connection(1, new RecordingListener());
        await(start(other));
        String session = other.session();
        // The connection must have answered its first ping.
        awaitGreetings(watching, 10);
        await(other.stop());
        assertEquals(session, next(events.ended));
    }

    @Test
    void aPortThatIsTakenFailsTheStart() throws Exception {
        try (ServerSocket taken = new ServerSocket(seedNodes.get(0).port(), 1, InetAddress.getByName("127.0.0.1"))) {
            ClusterConnection connection = connection(0, new RecordingListener());
            AssertionError failed = assertThrows(AssertionError.class, () -> await(start(connection)));
            assertTrue(failed.getCause().getMessage().contains("" + taken.getLocalPort()), failed::getMessage);
        }
    }

    @Test
    void handlersMustBeAddedBeforeTheStart() throws Exception {
        ClusterConnection connection = connection(0, new RecordingListener());
        await(start(connection));
        assertThrows(IllegalStateException.class, () -> listen(connection, "late"));
        assertThrows(IllegalStateException.class, () -> subscribe(connection, "late"));
        assertThrows(IllegalStateException.class, () -> start(connection));
    }

    /** The receiver closes the connection in the middle of a write, as a killed node does. */
    @Test
    void failedWritesAreNotLoggedAsPromiseAlreadyCompleted() throws Exception {
        ClusterConnection sender = connection(0, new RecordingListener());
        ClusterConnection receiver = connection(1, new RecordingListener());
        BlockingQueue<Buffer> endpoint = listen(receiver, "main");
        startBoth(sender, receiver);
        String address = EventBusAddresses.remote("n1", receiver.session(), "main");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        log.start();
        root.addAppender(log);
        try {
            sender.send(address, Buffer.buffer(new byte[4 * BusFrameDecoder.MAX_FRAME_BYTES]));
            do {
                sender.send(address, HELLO);
            } while (endpoint.poll(50, MILLISECONDS) == null);
        } finally {
            root.detachAppender(log);
        }

        for (ILoggingEvent event : List.copyOf(log.list)) {
            String entry = event + ThrowableProxyUtil.asString(event.getThrowableProxy());
            assertFalse(entry.contains("already complete"), entry);
        }
    }
}
