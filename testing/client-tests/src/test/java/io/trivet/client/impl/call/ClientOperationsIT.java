package io.trivet.client.impl.call;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ClusterStatus;
import io.trivet.api.ConditionFailedException;
import io.trivet.api.Consistency;
import io.trivet.api.FailedCondition;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.api.LockOptions;
import io.trivet.api.NotDoneException;
import io.trivet.api.ReadOptions;
import io.trivet.api.TransactionResult;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.api.impl.KeyHash;
import io.trivet.client.Batch;
import io.trivet.client.Lease;
import io.trivet.client.Transaction;
import io.trivet.client.TrivetAdmin;
import io.trivet.client.TrivetClient;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.WithTrivet;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@WithTrivet(workers = 3, controllers = 1)
class ClientOperationsIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static String refusal(Future<?> call) {
        return assertThrows(NotDoneException.class, call::await).type();
    }

    @Test
    void storesAnyKeyAndValue(TrivetClient client) {
        byte[] bytes = new byte[300_000];
        new Random(1).nextBytes(bytes);
        for (String key : List.of("a/../b", "..", "ü ?&=%+#😀", "a/increment")) {
            assertEquals(Optional.empty(), client.get(key).await());
            WriteResult written = client.put(
                            key,
                            Buffer.buffer(bytes),
                            new WriteOptions().setContentType("image/png").setTtl(MINUTE))
                    .await();
            KeyValue read = client.get(key).await().orElseThrow();
            assertTrue(written.created()
                    && read.expiresAt().isPresent()
                    && read.modifiedAt().isPresent());
            assertEquals(
                    List.of(written.etag(), "image/png", 1L), List.of(read.etag(), read.contentType(), read.version()));
            assertArrayEquals(bytes, read.value());
            assertEquals(List.of(read), client.list(key).await().entries());
            assertTrue(client.delete(key).await());
            assertFalse(client.delete(key).await());
            assertEquals(-5, client.increment(key, -5).await());
        }
    }

    @Test
    void reportsRefusalsWithTheirType(TrivetClient client) {
        String etag = client.put("a", "text").await().etag();
        ConditionFailedException taken = assertThrows(
                ConditionFailedException.class, client.put("a", "b", new WriteOptions().setIfAbsent())::await);
        assertEquals(Optional.of(etag), taken.currentEtag());
        assertEquals(
                etag,
                client.touch("a", MINUTE, new WriteOptions().setIfMatch(etag))
                        .await()
                        .etag());
        assertEquals("not-a-number", refusal(client.increment("a", 1)));
        assertEquals("no-such-key", refusal(client.touch("b", MINUTE)));
        assertEquals("malformed-key", refusal(client.get("k".repeat(1_025))));
        assertEquals("malformed-key", refusal(client.get("")));
        assertEquals("content-too-large", refusal(client.put("a", "v".repeat(3 << 20))));
        assertEquals("no-such-worker", refusal(client.admin().drain("nobody")));
        assertEquals("not-confirmed", refusal(client.admin().recover(List.of("w1"), null)));
    }

    @Test
    void commitsATransaction(TrivetClient client) {
        String etag = client.put("plan", "v1").await().etag();
        client.put("draft", "x").await();
        Lease lease = client.lock("a/job", new LockOptions().setPrefix("shop/locks/"))
                .acquire(MINUTE)
                .await();
        TransactionResult result = client.transaction()
                .ifHeld(lease)
                .ifMatch("plan", etag)
                .ifPresent("draft")
                .ifVersion("draft", 1)
                .ifAbsent("runs")
                .put("plan", "v2", new WriteOptions().setTtl(MINUTE))
                .get("plan")
                .get("nobody")
                .delete("draft")
                .delete("nobody")
                .increment("runs", 5)
                .commit()
                .await();

        assertEquals("v1", result.get("plan").orElseThrow().text());
        assertEquals(Optional.empty(), result.get("nobody"));
        assertEquals(List.of(true, false), List.of(result.deleted("draft"), result.deleted("nobody")));
        assertEquals(5, result.sum("runs"));
        Map<String, KeyValue> after =
                client.getAll(List.of("runs", "draft", "plan", "runs")).await();
        assertEquals(List.of("runs", "plan"), List.copyOf(after.keySet()));
        KeyValue plan = after.get("plan");
        assertEquals(
                List.of("v2", "text/plain", result.written("plan").etag(), true),
                List.of(
                        plan.text(),
                        plan.contentType(),
                        plan.etag(),
                        plan.expiresAt().isPresent()));
    }

    @Test
    void aDeclinedTransactionChangesNothing(TrivetClient client) {
        client.put("text", "x").await();
        Lease released = client.lock("job").acquire(MINUTE).await();
        released.release().await();
        Transaction late = client.transaction()
                .ifAbsent("a")
                .ifHeld(released)
                .put("a", "1")
                .get("text");
        FailedCondition failed = assertThrows(ConditionFailedException.class, late.commit()::await)
                .condition()
                .orElseThrow();

        assertEquals(List.of(1, "locks/job"), List.of(failed.index(), failed.key()));
        assertEquals("x", failed.reads().get("text").orElseThrow().text());
        assertEquals(
                "not-a-number",
                refusal(client.transaction().put("a", "1").increment("text", 1).commit()));
        assertEquals(Optional.empty(), client.get("a").await());
        assertEquals(
                "content-too-large",
                refusal(client.getAll(
                        IntStream.range(0, 501).mapToObj(i -> "k" + i).toList())));
    }

    @Test
    void aRepeatedTransactionIsReplayed(TrivetClient client) {
        WriteOptions same = new WriteOptions().setIdempotencyKey(new IdempotencyKeys().next(0));
        Supplier<Transaction> transfer =
                () -> client.transaction().increment("a", -1).increment("b", 1).get("c");
        transfer.get().commit(same).await();
        TransactionResult again = transfer.get().commit(same).await();

        assertTrue(again.replayed());
        assertThrows(IllegalStateException.class, () -> again.get("c"));
        assertEquals(2, transfer.get().commit().await().sum("b"));
    }

    @Test
    void readsAtEveryConsistency(TrivetClient client) {
        WriteResult written =
                client.put("a", "", new WriteOptions().setAcksAll(true)).await();
        assertEquals(Optional.of(new WriteResult.Replicas(3, 3)), written.replicas());
        for (ReadOptions options : List.of(
                new ReadOptions().setConsistency(Consistency.LOCAL).setWorker("w2"),
                new ReadOptions().setConsistency(Consistency.SESSION).setSeen(written.etag()))) {
            assertEquals("", client.get("a", options).await().orElseThrow().text());
        }
    }

    @Test
    void waitsForChanges(TrivetClient client) {
        Future<Optional<KeyValue>> created = client.waitForKey("a", Duration.ofSeconds(30));
        client.put("a", "1").await();
        KeyValue known = created.await().orElseThrow();
        assertEquals(
                Optional.of(known),
                client.waitForChange(known, Duration.ofMillis(100)).await());
        Future<Optional<KeyValue>> deleted = client.waitForChange(known, Duration.ofSeconds(30));
        client.delete("a").await();
        assertEquals(Optional.empty(), deleted.await());
    }

    @Test
    void waitsForChangesOfAFolder(TrivetClient client) {
        ListOptions options = new ListOptions().setSnapshot(true).setDelimiter("/");
        Duration wait = Duration.ofSeconds(30);
        KeyPage empty = client.list("f/", options).await();
        assertSame(
                empty,
                client.waitForChange("f/", options, empty, Duration.ofMillis(100))
                        .await());

        Future<KeyPage> written = client.waitForChange("f/", options, empty, wait);
        client.transaction()
                .put("f/a", "1")
                .put("f/b", "1")
                .put("f/sub/c", "1")
                .commit()
                .await();
        KeyPage known = written.await();
        assertEquals(
                List.of(2, 1), List.of(known.entries().size(), known.folders().size()));

        client.touch("f/a", MINUTE).await();
        assertEquals(known.etag(), client.list("f/", options).await().etag());

        // Only the leader knows of this expiry. The wait would end with a read too, but much later.
        Future<KeyPage> expired = client.waitForChange("f/", options, known, wait);
        client.touch("f/sub/c", Duration.ofSeconds(2)).await();
        assertEquals(List.of(), expired.timeout(15, TimeUnit.SECONDS).await().folders());
    }

    @Test
    void runsBatchesAndListsPages(TrivetClient client) {
        Batch batch = client.batch();
        Future<Optional<KeyValue>> before = batch.get("a");
        batch.put("a", "1");
        batch.put("a", Buffer.buffer("2"), new WriteOptions().setIfAbsent());
        Future<Optional<KeyValue>> after = batch.get("a");
        batch.put("b", Buffer.buffer("3"), new WriteOptions().setTtl(MINUTE));
        Future<Boolean> deleted = batch.delete("c");
        Map<Integer, TrivetException> failures = batch.execute().await();
        assertEquals(Set.of(2), failures.keySet());
        assertInstanceOf(ConditionFailedException.class, failures.get(2));
        assertFalse(before.await().isPresent() || deleted.await());
        assertEquals("1", after.await().orElseThrow().text());

        KeyPage first =
                client.list("", new ListOptions().setLimit(1).setValues(false)).await();
        assertFalse(first.entries().get(0).hasValue());
        KeyPage rest = client.list("", new ListOptions().setAfter(first.next().orElseThrow()))
                .await();
        assertEquals(List.of("3"), rest.entries().stream().map(KeyValue::text).toList());
    }

    @Test
    void showsTheCluster(TrivetClient client) {
        TrivetAdmin admin = client.admin();
        assertEquals(3, admin.workers().await().getJsonArray("workers").size());
        ClusterStatus status = admin.status().await();
        assertEquals(admin.cluster().await().getString("cluster_id"), status.id());
        assertEquals(3, status.workers().size());
        assertEquals("active", status.worker("w1").orElseThrow().storage().membership());
        assertEquals("w1", admin.worker("w1").await().getString("name"));
        assertFalse(
                admin.partitions(null, null).await().getJsonArray("partitions").isEmpty());
        assertTrue(admin.rebalance().await().containsKey("map_version"));
    }

    @Test
    void aDelayedDrainDoesNotUndoAnUndrain(TrivetCluster cluster, TrivetClient client) {
        long seen = client.admin().cluster().await().getLong("map_version");
        assertTrue(client.admin().undrain("w1").await().getLong("map_version") > seen);
        RequestOptions late = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(cluster.url("w2") + "/v1/workers/w1/drain?timeout=30s&map_version=" + seen);
        HttpClientAgent http = cluster.vertx().createHttpClient();
        Buffer body = http.request(late)
                .compose(request -> request.send().compose(HttpClientResponse::body))
                .eventually(http::close)
                .await();
        assertEquals("urn:trivet:problem:command-outdated", body.toJsonObject().getString("type"));
    }

    @Test
    void hashesKeysAsTheServerDoes(TrivetClient client) {
        int partitions = client.admin().cluster().await().getInteger("partitions");
        for (String key = "k"; key.length() < 80; key += key.length() % 9 == 0 ? 'é' : (char) ('!' + key.length())) {
            assertEquals(
                    client.admin().mapping(key).await().getInteger("partition"),
                    KeyHash.partition(key.getBytes(StandardCharsets.UTF_8), partitions),
                    key);
        }
    }

    @Test
    void writesAHotKeyAfterAWriterWithAFasterClock(TrivetClient client) {
        long ahead = System.currentTimeMillis() + 50_000;
        for (int i = 0; i < 60; i++) {
            client.increment(
                            "skewed",
                            1,
                            new WriteOptions().setIdempotencyKey(new UUID(ahead + i << 16 | 0x7000, Long.MIN_VALUE)))
                    .await();
        }
        assertEquals(61, client.increment("skewed", 1).await());
    }

    @Test
    void countsExactlyWhileItsOnlyAddressIsPaused(TrivetCluster cluster) {
        TrivetClient client =
                TrivetClient.create(cluster.vertx(), cluster.clientOptions().setAddresses(List.of(cluster.url("w1"))));
        try {
            awaitInCluster(() ->
                    !client.admin().cluster().await().getString("answered_by").equals("w1"));
            for (long round = 1; round <= 4; round++) {
                List<Future<Long>> sums = IntStream.range(0, 32)
                        .mapToObj(i -> client.increment("counter" + i, 1))
                        .toList();
                if (round == 2) {
                    cluster.pause("w1");
                } else if (round == 4) {
                    cluster.resume("w1");
                }
                for (Future<Long> sum : sums) {
                    assertEquals(round, sum.await());
                }
            }
        } finally {
            client.close().await();
        }
    }
}
