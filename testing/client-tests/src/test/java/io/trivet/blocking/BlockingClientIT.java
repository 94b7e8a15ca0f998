package io.trivet.blocking;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.LimitExceededException;
import io.trivet.api.ListOptions;
import io.trivet.api.LockOptions;
import io.trivet.api.NotDoneException;
import io.trivet.api.TrivetException;
import io.trivet.api.ViewOptions;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TrivetExtension.class)
@Timeout(120)
class BlockingClientIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final LockOptions LONG = new LockOptions().setLease(Duration.ofHours(1));

    private final Trivet trivet;

    record Order(String customer, Instant placedAt) {}

    BlockingClientIT(TrivetCluster cluster) {
        trivet = Trivet.builder(cluster.url("w1")).timeout(MINUTE).build();
    }

    @AfterEach
    void close() {
        trivet.close();
    }

    @Test
    void storesListsAndDeletesTypedValues() {
        Order order = new Order("Zoë", Instant.EPOCH);
        List.of("a/1", "a/2", "a/3").forEach(key -> trivet.putJson(key, order));

        assertEquals(
                Optional.of(order), trivet.async().getJson("a/1", Order.class).join());
        assertEquals("application/json", trivet.get("a/1").orElseThrow().contentType());
        List<Order> listed = new ArrayList<>();
        trivet.list("a/", new ListOptions().setLimit(2))
                .forEach(entry -> listed.add(trivet.parseJson(entry, Order.class)));
        assertEquals(List.of(order, order, order), listed);
        assertThrows(IllegalArgumentException.class, () -> trivet.getJson("a/1", Long.class));
        assertEquals(3, trivet.count("a/"));
        assertEquals(3, trivet.deletePrefix("a/"));
    }

    @Test
    void listsRangesAndFolders() {
        BlockingBatch batch = trivet.batch();
        List.of("t/a", "t/b/", "t/b0", "t/c/d/e").forEach(key -> batch.put(key, "v"));
        IntStream.range(0, 100).forEach(i -> batch.put("t/b/" + i, "v"));
        assertEquals(Map.of(), batch.execute());
        long number = trivet.put("t/a", "again").fencingNumber();

        assertEquals(number, trivet.list("t/").iterator().next().fencingNumber().orElseThrow());
        assertEquals(List.of("t/a", "t/b/", "t/b0", "t/c/"), names(new ListOptions().setLimit(1)));
        assertEquals(
                List.of("t/c/", "t/b0", "t/b/", "t/a"),
                names(new ListOptions().setLimit(1).setReverse(true)));
        assertEquals(List.of("t/b/", "t/c/", "t/a", "t/b0"), names(new ListOptions().setSnapshot(true)));
        assertEquals(List.of("t/b/"), names(new ListOptions().setRange("t/b/5", "t/b0")));
        assertThrows(IllegalArgumentException.class, () -> trivet.list("t/", new ListOptions().setDelimiter("/")));
        assertEquals(101, trivet.deletePrefix("t/", "t/b/", "t/b0"));
        assertEquals(2, trivet.count("t/", "t/b", null));
        assertEquals(List.of("t/c/", "t/a", "t/b0"), names(new ListOptions()));
    }

    /** Returns the folders of each page, and then its keys. */
    private List<String> names(ListOptions options) {
        List<String> names = new ArrayList<>();
        do {
            KeyPage page = trivet.page("t/", options.setDelimiter("/"));
            names.addAll(page.folders());
            page.entries().forEach(entry -> names.add(entry.key()));
            options.setAfter(page.next().orElse(null));
        } while (options.getAfter() != null);
        return names;
    }

    @Test
    void aSnapshotJoinsSeveralPages() {
        IntStream.range(0, 9).forEach(i -> trivet.put("t/" + i, "v".repeat(1_000_000)));
        ListOptions snapshot = new ListOptions().setSnapshot(true);

        assertEquals(
                "content-too-large",
                assertThrows(TrivetException.class, () -> names(snapshot)).type());
        assertEquals(8, names(snapshot.setRange("t/1", null)).size());
    }

    @Test
    void aViewOfSnapshotsShowsOnlyWholeTransactions() {
        Set<Long> sums = ConcurrentHashMap.newKeySet();
        try (BlockingView view = trivet.view("bank/", new ViewOptions().setSnapshots(true))) {
            Map<String, KeyValue> first = view.asMap();
            view.onChange((key, state) -> sums.add(view.asMap().values().stream()
                    .mapToLong(entry -> Long.parseLong(entry.text()))
                    .sum()));
            for (int i = 0; i < 30; i++) {
                trivet.transaction()
                        .increment("bank/a", -1)
                        .increment("bank/b" + i, 1)
                        .commit();
            }

            Waits.awaitInCluster(() -> view.asMap().size() == 31 && !sums.isEmpty());
            assertEquals(Set.of(0L), sums);
            assertEquals(Map.of(), first);
        }
    }

    @Test
    void anAsyncOwnedKeyEndsWithItsLease() {
        Lease lease = trivet.async().putOwned("web/1", "up", MINUTE).join();
        assertEquals("up", trivet.get("web/1").orElseThrow().text());

        lease.releaseAsync().join();
        assertEquals(Optional.empty(), trivet.get("web/1"));
    }

    @Test
    void aRegistrationWaitsForItsKeyAndDeletesItInTheEnd() {
        trivet.put("web/1", "rival");
        try (BlockingRegistration registration = trivet.register("web/1", "up", MINUTE)) {
            assertTrue(registration.problem().isPresent());
            trivet.delete("web/1");
            Waits.awaitInCluster(() -> registration.problem().isEmpty());
        }
        assertEquals(Optional.empty(), trivet.get("web/1"));
    }

    @Test
    void anOwnedKeyGuardsWritesUntilItIsClosed() {
        try (Lease lease = trivet.putOwned("web/1", "up", MINUTE)) {
            trivet.transaction().ifHeld(lease).put("a", "1").commit();
        }
        assertEquals(Optional.empty(), trivet.get("web/1"));
    }

    @Test
    void aBatchIncrementsAndTouches() {
        WriteOptions limit = new WriteOptions().setMax(2).setTtl(MINUTE);
        BlockingBatch batch = trivet.batch();
        CompletableFuture<Long> sum = batch.increment("rate", 2, limit);
        batch.increment("rate", 1, limit);
        CompletableFuture<WriteResult> touched = batch.touch("rate", MINUTE, new WriteOptions());
        batch.touch("absent", MINUTE, new WriteOptions());
        Map<Integer, TrivetException> failures = batch.execute();

        assertEquals(2, sum.getNow(0L));
        assertEquals(2, touched.join().version());
        assertTrue(((LimitExceededException) failures.get(1)).retryAfter().isPresent());
        assertEquals("no-such-key", failures.get(3).type());
    }

    @Test
    void aCommitAfterTheTimeoutOfAFutureCountsOnce() {
        for (int millis = 0; millis < 20; millis++) {
            BlockingTransaction transaction = trivet.transaction().increment("sum", 1);
            transaction
                    .commitAsync()
                    .orTimeout(millis, TimeUnit.MILLISECONDS)
                    .exceptionallyCompose(timeout -> transaction.commitAsync())
                    .join();
        }
        assertEquals("20", trivet.get("sum").orElseThrow().text());
    }

    @Test
    void aTransactionWritesOnlyWhileTheLockIsHeld() {
        Order order = new Order("Zoë", Instant.EPOCH);
        Lease lease = trivet.lock("shop", LONG).acquire();
        BlockingTransaction sale =
                trivet.transaction().ifHeld(lease).putJson("order", order).increment("sold", 1);
        assertEquals(1, sale.commit().sum("sold"));
        assertEquals(1, sale.commitAsync().join().sum("sold"));
        lease.close();

        BlockingTransaction next = trivet.transaction().ifHeld(lease).increment("sold", 1);
        ConditionFailedException late = assertThrows(ConditionFailedException.class, next::commit);
        assertEquals("locks/shop", late.condition().orElseThrow().key());
        Map<String, KeyValue> state = trivet.getAll(List.of("order", "sold"));
        assertEquals(order, trivet.parseJson(state.get("order"), Order.class));
        assertEquals("application/json", state.get("order").contentType());
        assertEquals("1", state.get("sold").text());
        assertEquals(state, trivet.async().getAll(state.keySet()).join());
    }

    @Test
    void anExceptionNamesTheKeyAndTheCaller() {
        WriteOptions never = new WriteOptions().setIfMatch("*");
        Throwable blocking = assertThrows(ConditionFailedException.class, () -> trivet.put("plum", "ripe", never));
        Throwable async = assertThrows(CompletionException.class, trivet.async().put("plum", "ripe", never)::join)
                .getCause();

        for (Throwable failure : List.of(blocking, async)) {
            assertTrue(failure.getMessage().contains("'plum'"), failure.getMessage());
            assertTrue(Arrays.toString(failure.getStackTrace()).contains("anExceptionNamesTheKeyAndTheCaller"));
        }
    }

    @Test
    void anExceptionNamesOnlyTheStartOfALongKey() {
        String key = "plum".repeat(500);
        String message = assertThrows(NotDoneException.class, () -> trivet.getAll(List.of(key)))
                .getMessage();

        assertTrue(message.contains("'plumplum") && !message.contains(key), message);
    }

    @Test
    void blockedListenersDelayNoOtherCall() throws InterruptedException {
        CountDownLatch allBlocked = new CountDownLatch(4);
        CompletableFuture<Void> end = new CompletableFuture<>();
        Runnable block = () -> {
            trivet.get("a");
            allBlocked.countDown();
            end.join();
        };
        trivet.watch("a", event -> block.run());
        trivet.view("a").onChange((key, state) -> block.run());
        trivet.lock("job").observe(owner -> block.run());
        Lease holder = trivet.lock("job", LONG).acquire();
        trivet.lock("job", LONG).acquireAsync(MINUTE).thenAccept(lease -> {
            block.run();
            lease.close();
        });
        trivet.put("a", "1");
        holder.close();

        allBlocked.await();
        assertEquals(2, trivet.increment("a", 1));
        end.complete(null);
    }

    @Test
    void aSlowListenerOfAViewEndsWithTheNewestState() {
        CompletableFuture<Void> goOn = new CompletableFuture<>();
        List<String> seen = new CopyOnWriteArrayList<>();
        BlockingView view = trivet.view("a").onChange((key, state) -> {
            goOn.join();
            seen.add(state.orElseThrow().text());
        });
        for (String value : List.of("1", "2", "3", "4")) {
            trivet.put("a", value);
            awaitInCluster(() -> view.get("a").map(KeyValue::text).equals(Optional.of(value)));
        }
        goOn.complete(null);

        awaitInCluster(() -> seen.contains("4"));
        assertTrue(seen.size() <= 3, seen::toString);
    }

    @Test
    void anInterruptEndsACallWithItsOutcome(TrivetCluster cluster) {
        trivet.get("a");
        cluster.pause("w1");
        Thread.currentThread().interrupt();

        assertEquals(
                "cancelled",
                assertThrows(NotDoneException.class, () -> trivet.get("a")).type());
        assertEquals(
                "cancelled",
                assertThrows(TrivetException.class, () -> trivet.put("a", "1")).type());
        assertTrue(Thread.interrupted());
    }

    @Test
    void aCancelledRequestNeitherWaitsNorHolds() {
        BlockingLock lock = trivet.lock("job", LONG);
        // The release races with the interrupt, so that some grants come at the last moment.
        for (int round = 0; round < 30; round++) {
            Lease holder = lock.acquire(MINUTE);
            Thread waiter = new Thread(() -> acquireAndRelease(lock));
            waiter.start();
            CompletableFuture<Lease> future = lock.acquireAsync(MINUTE);
            awaitInCluster(() -> lock.status().waiters().size() == 2);
            holder.releaseAsync();
            IntStream.range(0, round % 5).forEach(delay -> trivet.get("other"));
            waiter.interrupt();
            if (!future.cancel(true)) {
                future.join().close();
            }
        }
        lock.acquire(MINUTE).close();
    }

    @Test
    void virtualThreadsShareALock() throws Exception {
        Callable<Object> addOne = () -> {
            try (Lease lease = trivet.lock("job", LONG).acquire(MINUTE)) {
                long count = trivet.getJson("count", Long.class).orElse(0L);
                trivet.putJson("count", count + 1);
                return lease.fencingNumber();
            }
        };

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAll(Collections.nCopies(200, addOne));
        }

        assertEquals(Optional.of(200L), trivet.getJson("count", Long.class));
    }

    private static void acquireAndRelease(BlockingLock lock) {
        try {
            lock.acquire().close();
        } catch (NotDoneException cancelled) {
            assertEquals("cancelled", cancelled.type());
        }
    }

    @Test
    void closingTheClientDoesNotFreeALockInUse(TrivetCluster cluster) {
        Trivet other =
                Trivet.builder(cluster.url("w1")).timeout(Duration.ofSeconds(1)).build();
        Lease lease = other.lock("job", LONG).acquire(MINUTE);
        other.close();

        assertFalse(lease.isHeld());
        assertEquals(1, trivet.lock("job").status().holders().size());
        lease.close();
    }

    @Test
    void aLostLeaseIsReported() {
        CompletableFuture<String> loss = new CompletableFuture<>();
        try (Lease lease = trivet.lock("job", new LockOptions().setLease(Duration.ofSeconds(4)))
                .acquire()) {
            lease.onLost(loss::complete);
            trivet.delete("locks/job");
            assertTrue(loss.join().contains("'job' is lost"));
            assertFalse(lease.isHeld());
        }
    }
}
