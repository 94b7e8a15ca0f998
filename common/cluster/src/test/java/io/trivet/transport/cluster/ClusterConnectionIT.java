package io.trivet.transport.cluster;

import static io.trivet.fixture.Waits.await;
import static io.trivet.fixture.Waits.awaitInCluster;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.multimap.MultiMap;
import io.trivet.settings.HostPort;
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
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Tests message delivery and session replacement with two real connections in one JVM. */
@Timeout(60)
final class ClusterConnectionIT {
    private static final Buffer HELLO = Buffer.buffer("hello");

    private final List<ClusterConnection> connections = new ArrayList<>();
    private final List<HostPort> seedNodes = new ArrayList<>();
    private Vertx local;

    private static final class RecordingListener implements ClusterConnection.Listener {
        private final BlockingQueue<String> joined = new LinkedBlockingQueue<>();
        private final BlockingQueue<String> lost = new LinkedBlockingQueue<>();
        private final BlockingQueue<String> ended = new LinkedBlockingQueue<>();

        @Override
        public void onSessionStarted(String session) {
            joined.add(session);
        }

        @Override
        public void onSessionEnded(String session) {
            lost.add(session);
        }

        @Override
        public void onNodeExited(String session) {
            ended.add(session);
        }

        @Override
        public void onRejoinFailed(String reason) {
            joined.add("rejoin failed: " + reason);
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
                connections.stream().map(connection -> connection.stop(local)).toList()));
        await(local.close());
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(30, SECONDS);
        assertTrue(next != null, "timed out");
        return next;
    }

    private ClusterConnection connection(int number, ClusterConnection.Listener listener) {
        return connection(number, ClusterTimeouts.forEviction(Duration.ofSeconds(5)), listener);
    }

    private ClusterConnection connection(int number, ClusterTimeouts timeouts, ClusterConnection.Listener listener) {
        ClusterSettings settings = new ClusterSettings(
                "test",
                "127.0.0.1",
                seedNodes.get(number).port(),
                seedNodes,
                0,
                Duration.ofSeconds(5),
                ClusterTlsSettings.DEFAULT);
        ClusterConnection connection = new ClusterConnection("n" + number, settings, timeouts, listener);
        connections.add(connection);
        return connection;
    }

    private BlockingQueue<Buffer> listen(ClusterConnection connection, String endpoint) {
        BlockingQueue<Buffer> arrived = new LinkedBlockingQueue<>();
        connection.listen(endpoint, local.getOrCreateContext(), arrived::add);
        return arrived;
    }

    private BlockingQueue<Buffer> subscribe(ClusterConnection connection, String topic) {
        BlockingQueue<Buffer> arrived = new LinkedBlockingQueue<>();
        connection.subscribe(topic, local.getOrCreateContext(), arrived::add);
        return arrived;
    }

    @Test
    void aSessionReceivesMessagesAsSoonAsItIsAnnounced() throws Exception {
        ClusterConnection sender = connection(0, new RecordingListener());
        await(sender.start(local));
        RecordingListener events = new RecordingListener();
        ClusterConnection receiver = connection(1, events);
        BlockingQueue<Buffer> endpoint = listen(receiver, "main");
        receiver.start(local);

        String session = next(events.joined);
        assertEquals("trivet.n1." + session + ".main", receiver.address("main").orElseThrow());
        sender.warmUpRoute("trivet.n1." + session + ".main");
        assertTrue(sender.send("trivet.n1." + session + ".main", HELLO));
        assertEquals(HELLO, next(endpoint), "the warm-up message is not delivered");
    }

    @Test
    void publishedMessagesReachAllSubscribers() throws Exception {
        ClusterConnection one = connection(0, new RecordingListener());
        ClusterConnection two = connection(1, new RecordingListener());
        List<BlockingQueue<Buffer>> subscribers =
                List.of(subscribe(one, "news"), subscribe(two, "news"), subscribe(two, "news"));
        await(one.start(local));
        await(two.start(local));
        one.publish("news", HELLO);
        for (BlockingQueue<Buffer> subscriber : subscribers) {
            assertEquals(HELLO, next(subscriber));
        }
    }

    /** Simulates a subscription event that Hazelcast has lost. The publisher never refreshes its cache by itself. */
    @Test
    void subscribesAgainAfterALostSubscription() throws Exception {
        ClusterConnection one = connection(0, new RecordingListener());
        ClusterConnection two = connection(
                1, new ClusterTimeouts(3_500, 600_000, 200, 600_000, 5_000, 30_000, 60_000), new RecordingListener());
        BlockingQueue<Buffer> news = subscribe(two, "news");
        await(one.start(local));
        await(two.start(local));
        one.publish("news", HELLO);
        assertEquals(HELLO, next(news));

        MultiMap<String, Object> listeners =
                Hazelcast.getAllHazelcastInstances().iterator().next().getMultiMap("__vertx.subs");
        // Repeat, because the publisher caches subscribers and the other node may be subscribing again right now.
        do {
            listeners.remove("news");
            one.publish("news", HELLO);
        } while (news.poll(500, MILLISECONDS) != null);

        do {
            one.publish("news", HELLO);
        } while (news.poll(50, MILLISECONDS) == null);
    }

    @Test
    void aNewSessionKeepsTheHandlers() throws Exception {
        ClusterConnection sender = connection(0, new RecordingListener());
        await(sender.start(local));
        RecordingListener events = new RecordingListener();
        ClusterConnection receiver = connection(1, events);
        BlockingQueue<Buffer> endpoint = listen(receiver, "main");
        await(receiver.start(local));
        String first = next(events.joined);

        receiver.endSession("caused by the test");
        assertEquals(first, next(events.lost));
        String second = next(events.joined);
        assertNotEquals(first, second);
        assertEquals(second, receiver.session().orElseThrow());
        sender.send("trivet.n1." + first + ".main", Buffer.buffer("too late"));
        sender.send("trivet.n1." + second + ".main", HELLO);
        assertEquals(HELLO, next(endpoint), "messages to the previous session do not arrive");
        assertEquals(2, receiver.counters().sessions().sum());
    }

    /** A node starts a new session after each long freeze, so anything that a session leaves behind adds up. */
    @Test
    void anEndedSessionLeavesNoThreadsAndNoObjects() throws Exception {
        ClusterConnection one = connection(0, new RecordingListener());
        ClusterConnection two = connection(1, new RecordingListener());
        BlockingQueue<Buffer> news = subscribe(two, "news");
        await(one.start(local));
        await(two.start(local));
        one.publish("news", HELLO);
        assertEquals(HELLO, next(news));
        List<Thread> threads = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("vertx-hazelcast"))
                .toList();
        List<WeakReference<Object>> instances = Hazelcast.getAllHazelcastInstances().stream()
                .map(hazelcast -> new WeakReference<Object>(HazelcastInternals.node(hazelcast)))
                .toList();
        assertFalse(threads.isEmpty());

        await(Future.all(one.stop(local), two.stop(local)));
        awaitInCluster(() -> threads.stream().noneMatch(Thread::isAlive));
        awaitInCluster(() -> {
            System.gc();
            return instances.stream().allMatch(instance -> instance.refersTo(null));
        });
    }

    @Test
    void sendsNothingWithoutASession() throws Exception {
        ClusterConnection connection = connection(0, new RecordingListener());
        assertFalse(connection.send("anywhere", HELLO));
        await(connection.start(local));
        assertTrue(connection.send("anywhere", HELLO));
        await(connection.stop(local));
        assertFalse(connection.send("anywhere", HELLO));
        assertTrue(connection.session().isEmpty());
        assertTrue(connection.address("main").isEmpty());
    }

    @Test
    void otherNodesNoticeAnExitAtOnce() throws Exception {
        RecordingListener events = new RecordingListener();
        ClusterConnection watching = connection(0, events);
        await(watching.start(local));
        ClusterConnection other = connection(1, new RecordingListener());
        await(other.start(local));
        String session = other.session().orElseThrow();
        await(other.stop(local));
        assertEquals(session, next(events.ended));
    }

    @Test
    void aPortThatIsTakenFailsTheStart() throws Exception {
        try (ServerSocket taken = new ServerSocket(seedNodes.get(0).port(), 1, InetAddress.getByName("127.0.0.1"))) {
            ClusterConnection connection = connection(0, new RecordingListener());
            AssertionError failed = assertThrows(AssertionError.class, () -> await(connection.start(local)));
            assertTrue(failed.getCause().getMessage().contains("" + taken.getLocalPort()), failed::getMessage);
        }
    }

    @Test
    void handlersMustBeAddedBeforeTheStart() throws Exception {
        ClusterConnection connection = connection(0, new RecordingListener());
        await(connection.start(local));
        assertThrows(IllegalStateException.class, () -> listen(connection, "late"));
        assertThrows(IllegalStateException.class, () -> subscribe(connection, "late"));
        assertThrows(IllegalStateException.class, () -> connection.start(local));
    }

    /** The receiver closes the connection in the middle of a write, as a killed node does. */
    @Test
    void failedWritesAreNotLoggedAsPromiseAlreadyCompleted() throws Exception {
        ClusterConnection sender = connection(0, new RecordingListener());
        ClusterConnection receiver = connection(1, new RecordingListener());
        BlockingQueue<Buffer> endpoint = listen(receiver, "main");
        await(sender.start(local));
        await(receiver.start(local));
        String address = receiver.address("main").orElseThrow();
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
