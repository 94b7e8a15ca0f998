package io.trivet.shareddata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.config.Config;
import io.trivet.api.LockOptions;
import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.client.Batch;
import io.trivet.client.FaultyProxy;
import io.trivet.client.Lease;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import io.vertx.test.fakecluster.FakeClusterManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TrivetExtension.class)
@Timeout(120)
final class TrivetClusterManagerIT {
    private final List<Vertx> started = new ArrayList<>();
    private Vertx vertx;
    private AsyncMap<Object, Object> map;

    @BeforeEach
    void open(TrivetCluster cluster) {
        vertx = start(new TrivetClusterManager(
                new FakeClusterManager(), cluster.clientOptions().setTimeout(Duration.ofSeconds(30))));
        map = vertx.sharedData().getAsyncMap("a").await();
    }

    @AfterEach
    void close() {
        System.clearProperty("trivet.sharedData");
        System.clearProperty("trivet.sharedData.url");
        started.forEach(node -> node.close().await());
    }

    @Test
    void aPropertyWrapsHazelcast(TrivetCluster cluster, TrivetClient client) {
        System.setProperty("trivet.sharedData", "true");
        System.setProperty("trivet.sharedData.url", cluster.url("w1"));
        Config config = ConfigUtil.loadConfig()
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig()
                .setPort(0)
                .getInterfaces()
                .setEnabled(true)
                .clear()
                .addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        HazelcastClusterManager hazelcast = new HazelcastClusterManager(config);
        Vertx node = start(hazelcast);
        node.eventBus()
                .consumer("echo", message -> message.reply(message.body()))
                .completion()
                .await();
        assertEquals("hi", node.eventBus().request("echo", "hi").await().body());
        node.sharedData().getAsyncMap("a").await().put("key", 7).await();
        assertEquals(
                "int:7",
                client.get("vertx/maps/a/string:key").await().orElseThrow().text());
        assertTrue(hazelcast.getHazelcastInstance().getMap("a").isEmpty());
        node.close().await();
        assertFalse(hazelcast.isActive());
    }

    @Test
    void exactlyOneConcurrentCallWins() {
        assertEquals(1, winners(i -> map.putIfAbsent("key", 0).map(Objects::isNull)));
        assertEquals(1, winners(i -> map.replaceIfPresent("key", 0, i)));
        assertEquals(1, winners(i -> map.remove("key").map(Objects::nonNull)));
        Counter counter = vertx.sharedData().getCounter("a").await();
        assertEquals(1, winners(i -> counter.compareAndSet(0, i)));
    }

    @Test
    void acceptsTheLongestTtl() {
        map.put("key", 1, Long.MAX_VALUE).await();
        assertEquals(1, map.replace("key", 2, Long.MAX_VALUE).await());
    }

    @Test
    void aMapSpansPagesButNotOtherMaps(TrivetClient client) {
        Batch batch = client.batch();
        IntStream.range(0, 510).forEach(i -> batch.put("vertx/maps/a/int:" + i, "int:" + i));
        assertEquals(Map.of(), batch.execute(Duration.ofSeconds(30)).await());
        AsyncMap<Object, Object> other = vertx.sharedData().getAsyncMap("a/b").await();
        other.put("\0/../ü", 1).await();
        assertEquals(510, map.entries().await().size());
        map.clear().await();
        assertEquals(0, map.size().await());
        vertx.sharedData().getAsyncMap("a%2Fb").await().clear().await();
        assertEquals(Set.of("\0/../ü"), other.keys().await());
    }

    @Test
    void everyWriteCanSetAnExpiry(TrivetClient client) {
        long hour = 3_600_000;
        Future.all(map.put(1, 0, hour), map.putIfAbsent(2, 0, hour), map.put(3, 0), map.put(4, 0))
                .await();
        Future.all(map.replace(3, 1, hour), map.replaceIfPresent(4, 0, 1, hour)).await();
        assertEquals(
                4,
                client.list("vertx/").await().entries().stream()
                        .filter(entry -> entry.expiresAt().isPresent())
                        .count());
    }

    @Test
    void badInputChangesNothing(TrivetClient client) {
        assertThrows(NotDoneException.class, map.put("k".repeat(1024), 1)::await);
        assertThrows(NotDoneException.class, map.put(1, 1, 0)::await);
        assertThrows(IllegalArgumentException.class, map.put(1, new HashSet<>())::await);
        client.put("vertx/maps/a/int:2", "foreign").await();
        assertThrows(IllegalArgumentException.class, map.remove(2)::await);
        assertEquals(Set.of(2), map.keys().await());
        client.put("vertx/counters/a", "foreign").await();
        assertThrows(
                NotDoneException.class,
                vertx.sharedData().getCounter("a").await().get()::await);
        assertThrows(
                IllegalArgumentException.class,
                () -> start(new TrivetClusterManager(new FakeClusterManager(), new TrivetClientOptions())));
    }

    @Test
    void aLostResponseIsAnUnknownOutcome(TrivetCluster cluster) {
        map.put(1, 1).await();
        try (FaultyProxy proxy = new FaultyProxy(cluster.vertx(), cluster.url("w1"))) {
            for (String write : List.of("PUT", "POST")) {
                ClusterManager manager = new TrivetClusterManager(new FakeClusterManager(), proxy.clientOptions());
                AsyncMap<Object, Object> faulty =
                        start(manager).sharedData().getAsyncMap("a").await();
                Promise<Void> sent = Promise.promise();
                proxy.dropsResponse = line -> {
                    if (line.startsWith(write)) {
                        sent.tryComplete();
                    }
                    return line.startsWith(write);
                };
                Future<?> call = write.equals("PUT") ? faulty.replace(1, 2) : faulty.clear();
                sent.future().await();
                // Leaving ends the retries sooner than the timeout would.
                Future.<Void>future(manager::leave).await();
                assertThrows(OutcomeUnknownException.class, call::await);
            }
        }
    }

    @Test
    void closingStopsVerticlesAndThenReleasesLocks(TrivetClient client) {
        Lease lease = ((LeasedLock) vertx.sharedData().getLock("a").await()).lease();
        vertx.deployVerticle(new VerticleBase() {
                    @Override
                    public Future<?> stop() {
                        return map.put("held", lease.isHeld());
                    }
                })
                .await();
        vertx.close().await();
        assertEquals(
                "boolean:true",
                client.get("vertx/maps/a/string:held").await().orElseThrow().text());
        Lease next = client.lock("a", new LockOptions().setPrefix("vertx/locks/"))
                .tryAcquire()
                .await()
                .orElseThrow();
        assertTrue(next.fencingNumber() > lease.fencingNumber());
    }

    private Vertx start(ClusterManager manager) {
        VertxOptions options = new VertxOptions();
        options.getEventBusOptions().setHost("127.0.0.1");
        Vertx node = Vertx.builder()
                .with(options)
                .withClusterManager(manager)
                .buildClustered()
                .await();
        started.add(node);
        return node;
    }

    private static long winners(IntFunction<Future<Boolean>> call) {
        List<Future<Boolean>> calls =
                IntStream.rangeClosed(1, 16).mapToObj(call).toList();
        return calls.stream().filter(won -> won.await()).count();
    }
}
