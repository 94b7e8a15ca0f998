package io.trivet.client;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.junit5.WithTrivet;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts, delays and loses the messages of locks on their way to a real node. */
@WithTrivet(workers = 3, controllers = 1)
class LockMessagesIT extends LockFixture {
    private FaultyProxy proxy;

    @BeforeEach
    void startProxy() {
        proxy = new FaultyProxy(cluster.vertx(), cluster.url("w1"));
    }

    @Override
    @AfterEach
    void closeClients() {
        proxy.holdsRequest = line -> false;
        super.closeClients();
        proxy.close();
    }

    private TrivetClient impatientClient() {
        return newClient(proxy.clientOptions().setTimeout(Duration.ofMillis(600)));
    }

    @Test
    void aFreeLockTakesOneReadAndOneWrite() {
        granted(newClient(proxy.clientOptions())
                .lock("a", new LockOptions(LONG).setPrefix("shop/"))
                .request());
        assertEquals(
                List.of("GET /v1/kv/shop/a/lock.tickets", "PUT /v1/kv/shop/a/lock.holder.0"),
                proxy.requests.stream()
                        .filter(line -> line.contains("/v1/kv"))
                        .map(line -> line.split("\\?")[0])
                        .distinct()
                        .toList());
    }

    @Test
    void onlyTheFirstWaiterLooksAtTheHolder() {
        Lease holder = granted(client.lock("a", LONG).request());
        LockRequest first = client.lock("a", LONG).request();
        awaitWaiters(1);
        client.lock("a", LONG).request();
        awaitWaiters(2);
        newClient(proxy.clientOptions()).lock("a", LONG).request();
        awaitInCluster(() -> proxy.hasSeen("GET /v1/watch"));
        holder.release().await();
        granted(first);
        assertEquals(
                List.of(),
                proxy.requests.stream().filter(line -> line.contains("holder")).toList());
    }

    @Test
    void aHolderAndAWaiterThatAreCutOffExpire() {
        TrivetLock lock = impatientClient().lock("a", SHORT);
        Lease holder = granted(lock.request());
        LockRequest waiter = lock.request();
        awaitInCluster(() -> proxy.hasSeen("GET /v1/watch") || !holder.isHeld());
        proxy.holdsRequest = line -> true;

        Lease next = granted(client.lock("a", LONG).request());
        assertFalse(holder.isHeld());
        assertTrue(lossOf(holder).await().contains("not renewed in time"));
        assertTrue(next.fencingNumber() > holder.fencingNumber());

        List<KeyValue> before = keys("holder");
        awaitInCluster(() -> proxy.hasSeen("DELETE /v1/kv/locks/a/lock.holder"));
        proxy.holdsRequest = line -> false;
        proxy.deliverHeld();
        assertEquals(before, keys("holder"), "Late renewals and releases must not affect the next holder.");
        next.release().await();
        granted(waiter);
    }

    @Test
    void aLeaseCountsFromSending() {
        proxy.dropsResponse = line -> line.startsWith("PUT");
        // A key that other tests have made hot can reject the first attempt, and the proxy would hide that answer.
        Future<?> slow = newClient(proxy.clientOptions().setTimeout(MINUTE))
                .lock("unused", SHORT)
                .tryAcquire();
        awaitInCluster(() -> proxy.hasSeen("PUT"));
        cluster.vertx().timer(SHORT.getLease().toMillis()).await();
        proxy.dropsResponse = line -> false;
        assertEquals("lease-expired", refusal(slow));
    }

    @Test
    void renewalsKeepTheLockUntilItsKeyIsReplaced() {
        awaitInCluster(() -> {
            Lease lease = granted(client.lock("a", SHORT).request());
            cluster.vertx().timer(1_200).await();
            boolean kept = !keys("holder").isEmpty() && lease.isHeld();
            client.put("locks/a/lock.holder.0", "other", new WriteOptions().setTtl(SHORT.getLease()))
                    .await();
            return lossOf(lease).await().contains("was deleted") && kept;
        });
    }

    @Test
    void anUnconfirmedKeyIsDeleted() {
        proxy.dropsResponse = line -> line.startsWith("PUT");
        TrivetClient unlucky = impatientClient();
        // On a slow machine the deletion can time out too, so each try has its own lock.
        List<String> names = new ArrayList<>();
        awaitInCluster(() -> {
            names.add(UUID.randomUUID().toString());
            refusal(unlucky.lock(names.get(names.size() - 1), LONG).tryAcquire());
            return names.stream()
                    .anyMatch(name -> proxy.hasSeen("DELETE /v1/kv/locks/" + name)
                            && keys(name).isEmpty());
        });
    }

    @Test
    void aHolderWithoutRenewalsKeepsItsKeyForTheWholeLease() {
        Duration length = Duration.ofSeconds(4);
        TrivetLock lock = newClient(proxy.clientOptions()).lock("a", new LockOptions().setLease(length));
        proxy.holdsRequest = line -> line.startsWith("POST");
        long start = System.nanoTime();
        lossOf(granted(lock.request())).await();
        awaitInCluster(() -> proxy.hasSeen("DELETE"));
        // A slow machine can only make this time longer.
        assertTrue(System.nanoTime() - start > length.minusMillis(10).toNanos());
    }

    @Test
    void aLateWriteBlocksOthersOnlyUntilItExpires() {
        proxy.holdsRequest = line -> line.startsWith("PUT");
        refusal(impatientClient().lock("a", SHORT).tryAcquire());
        proxy.deliverHeld();
        granted(client.lock("a", LONG).request());
    }
}
