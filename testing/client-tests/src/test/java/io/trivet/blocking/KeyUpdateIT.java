package io.trivet.blocking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.WriteOptions;
import io.trivet.client.TrivetClient;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TrivetExtension.class)
@Timeout(120)
class KeyUpdateIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Trivet trivet;

    record Order(String customer, Instant placedAt) {}

    KeyUpdateIT(TrivetCluster cluster) {
        trivet = Trivet.builder(cluster.url("w1")).timeout(MINUTE).build();
    }

    @AfterEach
    void close() {
        trivet.close();
    }

    @Test
    void anUpdateStartsAgainAfterAConflict() {
        JsonType<List<Order>> orders = new JsonType<>() {};
        Order first = new Order("Zoë", Instant.EPOCH);
        Order second = new Order("Ann", Instant.EPOCH);
        Thread caller = Thread.currentThread();
        trivet.update("cart", orders, cart -> {
            assertEquals(caller, Thread.currentThread());
            if (cart.isEmpty()) {
                trivet.putJson("cart", List.of(first));
            }
            return cart.map(old -> List.of(old.get(0), second)).orElse(List.of(second));
        });
        String etag = trivet.get("cart").orElseThrow().etag();
        assertEquals(Optional.of(new JsonEntry<>(List.of(first, second), etag)), trivet.getJsonEntry("cart", orders));
        trivet.update("cart", orders, cart -> null);
        assertEquals(Optional.empty(), trivet.get("cart"));
    }

    @Test
    void anUpdateChecksAllItsKeysButWritesOnlyTheChangedOnes() {
        trivet.put("price", "1");
        trivet.updateAll(List.of("price", "total"), Long.class, values -> {
            if (values.get("price") == 1) {
                trivet.put("price", " 2");
            }
            values.put("total", 10 * values.get("price"));
        });
        assertEquals(" 2", trivet.get("price").orElseThrow().text());
        assertEquals(Optional.of(20L), trivet.getJson("total", Long.class));
        assertThrows(
                IllegalArgumentException.class,
                () -> trivet.updateAll(List.of("price"), Long.class, values -> values.put("other", 1L)));
    }

    @Test
    void anUpdateKeepsTheMediaTypeAndNeverClearsAnExpiry() {
        trivet.put("a", "1");
        trivet.put("brief", "1", new WriteOptions().setTtl(MINUTE));
        trivet.update("a", Long.class, old -> 2L);
        assertEquals("text/plain", trivet.get("a").orElseThrow().contentType());
        assertThrows(IllegalArgumentException.class, () -> trivet.update("brief", Long.class, old -> 2L));
        assertEquals(1L, trivet.update("brief", Long.class, Optional::orElseThrow));
        assertEquals(Map.of(), trivet.updateAll(List.of(), Long.class, Map::clear));
    }

    @Test
    void anUpdateKeepsAnExpiryThatIsSetWhileItsFunctionRuns() {
        trivet.put("a", "1");
        assertThrows(
                IllegalArgumentException.class,
                () -> trivet.update("a", Long.class, old -> {
                    trivet.touch("a", Duration.ofHours(1));
                    return 2L;
                }));
        assertTrue(trivet.get("a").orElseThrow().expiresAt().isPresent());
    }

    @Test
    void aLargeUpdateStaysWithinTheLimitOfConditions() {
        List<String> keys = IntStream.range(0, 499).mapToObj(i -> "k" + i).toList();
        trivet.updateAll(keys, Long.class, values -> keys.forEach(key -> values.put(key, 1L)));
        trivet.updateAll(keys, Long.class, values -> values.replaceAll((key, old) -> old + 1));
        assertEquals(Optional.of(2L), trivet.getJson("k498", Long.class));
    }

    @Test
    void anUpdateCutsOffNoFraction(TrivetClient client) {
        trivet.put("n", "1.9");
        trivet.put("nested", "{\"a\": [1, null, 2.5]}");

        assertThrows(IllegalArgumentException.class, () -> trivet.update("n", Long.class, old -> 2L));
        assertThrows(IllegalArgumentException.class, client.update("n", Long.class, old -> 2L)::await);
        assertThrows(
                IllegalArgumentException.class,
                () -> trivet.update("nested", new JsonType<Map<String, List<Long>>>() {}, old -> null));

        trivet.update("nested", Object.class, old -> null);
        assertEquals(19.0, trivet.update("n", Double.class, old -> old.orElseThrow() * 10));
        assertEquals(20L, trivet.update("n", Long.class, old -> old.orElseThrow() + 1));
    }

    @Test
    void concurrentUpdatesOfTheVertxClientLoseNothing(TrivetClient client) {
        Future.all(Stream.generate(() -> client.update("n", Long.class, n -> n.orElse(0L) + 1))
                        .limit(12)
                        .toList())
                .await();
        assertEquals(Optional.of(12L), trivet.getJson("n", Long.class));
    }

    @Test
    void anAsyncUpdateRetriesAndReportsItsFailure() {
        CompletableFuture<Long> sum = trivet.async().update("n", Long.class, old -> {
            if (old.isEmpty()) {
                trivet.put("n", "10");
            }
            return old.orElse(0L) + 1;
        });
        assertEquals(11L, sum.join());

        CompletableFuture<?> failed = trivet.async().updateAll(List.of("n"), Long.class, all -> all.put("other", 1L));
        assertEquals(
                IllegalArgumentException.class,
                failed.handle((value, failure) -> failure.getClass()).join());
    }
}
