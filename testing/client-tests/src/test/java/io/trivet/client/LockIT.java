package io.trivet.client;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyValue;
import io.trivet.api.LockOptions;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.junit5.WithTrivet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@WithTrivet(workers = 3, controllers = 1)
class LockIT extends LockFixture {
    @Test
    void writesAndReadsReportFencingNumbers() {
        WriteOptions once = new WriteOptions()
                .setIdempotencyKey(new UUID(System.currentTimeMillis() << 16 | 0x7000, Long.MIN_VALUE));
        long first = client.put("fenced", "1", once).await().fencingNumber();
        client.delete("fenced").await();
        Batch batch = client.batch();
        Future<WriteResult> written = batch.put("fenced", "2");
        Future<Optional<KeyValue>> read = batch.get("fenced");
        batch.execute().await();

        long second = written.await().fencingNumber();
        assertTrue(second > first);
        assertEquals(OptionalLong.of(second), read.await().orElseThrow().fencingNumber());
        assertEquals(
                OptionalLong.of(second),
                client.get("fenced").await().orElseThrow().fencingNumber());
        assertEquals(first, client.put("fenced", "1", once).await().fencingNumber());
    }

    @Test
    void excludesOthersUntilTheRelease() {
        TrivetLock lock = client.lock("a", LONG);
        Lease lease = lock.tryAcquire().await().orElseThrow();
        Future<String> loss = lossOf(lease);
        assertEquals(Optional.empty(), lock.tryAcquire().await());
        assertEquals("lock-timeout", refusal(lock.acquire(Duration.ofMillis(200))));
        assertTrue(lease.isHeld());

        lease.release().await();
        lease.release().await();
        assertThrows(ArithmeticException.class, lock.withLock(MINUTE, held -> {
            throw new ArithmeticException();
        })::await);
        assertTrue(lock.acquire(MINUTE).await().fencingNumber() > lease.fencingNumber());
        assertFalse(lease.isHeld() || loss.isComplete());
    }

    @Test
    void servesWaitersInOrderAndSkipsCancelledOnes() {
        Lease holder = granted(client.lock("a", LONG).request());
        TrivetClient other = newClient();
        List<LockRequest> waiters = new ArrayList<>();
        for (TrivetClient each : List.of(other, client, client, other, other, client)) {
            waiters.add(each.lock("a", LONG).request());
            awaitWaiters(waiters.size());
        }
        LockRequest cancelled = waiters.remove(2);
        cancelled.cancel().await();
        assertEquals("cancelled", refusal(cancelled.lease()));

        for (LockRequest waiter : waiters) {
            assertFalse(waiter.lease().isComplete());
            holder.release().await();
            assertEquals(Optional.empty(), client.lock("a", LONG).tryAcquire().await());
            holder = granted(waiter);
        }
        waiters.forEach(waiter -> waiter.cancel().await());
        assertEquals(List.of(), client.listLocks("locks/").await());
    }

    @Test
    void aFormerHolderCannotReleaseItsSuccessor() {
        Lease former = granted(client.lock("a", LONG).request());
        client.delete("locks/a").await();
        granted(client.lock("a", LONG).request());
        former.release().await();
        assertEquals(1, status().holders().size());
    }

    @Test
    void closingTheClientReleasesEverything() {
        TrivetClient other = newClient();
        Lease lease = granted(other.lock("a", LONG).request());
        LockRequest waiter = other.lock("a", LONG).request();
        awaitWaiters(1);
        other.lock("in progress", LONG).request();
        other.close().await();

        awaitInCluster(() -> client.listLocks("locks/").await().isEmpty());
        assertTrue(lossOf(lease).await().contains("closed"));
        assertEquals("closed", refusal(waiter.lease()));
        assertEquals("closed", refusal(other.lock("a").tryAcquire()));
    }

    @Test
    void aLeaseEndsWithTheVerticleOfItsClient() {
        Promise<Lease> lease = Promise.promise();
        String verticle = cluster.vertx()
                .deployVerticle(
                        context -> newClient().lock("a", LONG).acquire(MINUTE).andThen(lease))
                .await();
        cluster.vertx().undeploy(verticle).await();
        assertTrue(lossOf(lease.future().await()).await().contains("closed"));
    }

    @Test
    void namesDoNotCollide() {
        for (String name : List.of("a/b", "a%2Fb", "a", "ü ..")) {
            assertTrue(client.lock(name).tryAcquire().await().isPresent());
            assertTrue(
                    client.semaphore(name, 2).tryAcquire().await().isEmpty(), "The lowest number of permits counts.");
        }
        assertThrows(IllegalArgumentException.class, () -> client.lock(""));
        assertThrows(IllegalArgumentException.class, () -> client.lock("/".repeat(1_020)));
        assertThrows(IllegalArgumentException.class, () -> client.semaphore("a", 0));
        assertThrows(IllegalArgumentException.class, () -> client.lock("a", new LockOptions().setLease(Duration.ZERO)));
    }

    @Test
    void aSemaphoreAdmitsExactlyItsPermits() {
        TrivetLock semaphore = client.semaphore("a", 3, LONG);
        List<Future<Optional<Lease>>> tries =
                Stream.generate(semaphore::tryAcquire).limit(6).toList();
        List<Lease> leases =
                tries.stream().flatMap(tried -> tried.await().stream()).toList();
        assertEquals(
                List.of(0, 1, 2), leases.stream().map(Lease::permit).sorted().toList());

        LockRequest waiter = semaphore.request();
        awaitWaiters(1);
        leases.get(1).release().await();
        assertEquals(leases.get(1).permit(), granted(waiter).permit());
    }

    @Test
    void observersSeeEachLeader() throws InterruptedException {
        LeaderElection election = client.election("a", LONG);
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        LeaderElection.Observation observation =
                election.observe(leader -> seen.add(leader.orElse("none"))).await();
        assertEquals("none", seen.take());
        Lease term = granted(election.campaign("host one"));
        LockRequest second = election.campaign("host two");
        assertEquals("host one", seen.take());

        assertEquals(Optional.of("host one"), election.leader().await());
        term.release().await();
        String next = seen.take();
        assertEquals("host two", next.equals("none") ? seen.take() : next);
        second.cancel().await();
        assertEquals("none", seen.take());
        observation.close();
        observation.ended().await();
    }

    @Test
    void holdersNeverOverlapWhileTheKeysLeaderFreezes() {
        List<Lease> holders = new CopyOnWriteArrayList<>();
        List<Future<Void>> turns = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            TrivetLock lock = newClient().lock("a");
            Future<Void> chain = Future.succeededFuture();
            for (int turn = 0; turn < 6; turn++) {
                chain = chain.compose(done -> lock.withLock(MINUTE, lease -> {
                    assertTrue(holders.stream()
                            .noneMatch(
                                    earlier -> earlier.isHeld() || earlier.fencingNumber() >= lease.fencingNumber()));
                    holders.add(lease);
                    return cluster.vertx().timer(20);
                }));
            }
            turns.add(chain);
        }
        String leader = cluster.leaderOf("locks/a");
        awaitInCluster(() -> holders.size() >= 3);
        cluster.pause(leader);
        Future.all(turns).await();
    }

    @Test
    void aLeaseAndTheQueueSurviveTheLossOfTheirNode() {
        Lease holder = granted(client.lock("a", LONG).request());
        LockRequest first = newClient().lock("a", LONG).request();
        awaitWaiters(1);
        LockRequest second = newClient().lock("a", LONG).request();
        awaitWaiters(2);
        cluster.kill("w1");

        assertEquals(holder.id(), status().holders().get(0).leaseId());
        holder.release().await();
        granted(first).release().await();
        granted(second);
    }
}
