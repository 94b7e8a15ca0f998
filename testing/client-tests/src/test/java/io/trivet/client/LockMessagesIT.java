package io.trivet.client;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.LockOptions;
import io.trivet.api.LockStatus;
import io.trivet.junit5.WithTrivet;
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
    void aHolderThatIsCutOffExpires() {
        TrivetLock lock = impatientClient().lock("a", SHORT);
        Lease holder = granted(lock.request());

        proxy.holdsRequest = line -> true;

        Lease next = granted(client.lock("a", LONG).request());
        assertFalse(holder.isHeld());
        assertTrue(lossOf(holder).await().contains("not renewed in time"));
        assertTrue(next.fencingNumber() > holder.fencingNumber());

        LockStatus before = status();
        awaitInCluster(() -> proxy.hasSeen("DELETE /v1/locks/a"));
        proxy.holdsRequest = line -> false;
        proxy.deliverHeld();
        assertEquals(before, status(), "Late renewals and releases must not affect the next holder.");
    }

    @Test
    void aLeaseCountsFromTheEndOfTheWait() {
        Lease holder = granted(client.lock("a", LONG).request());
        LockRequest waiter = newClient(proxy.clientOptions())
                .lock("a", new LockOptions().setLease(Duration.ofSeconds(3)))
                .request();
        awaitWaiters(1);
        cluster.vertx().timer(3_000).await();
        holder.release().await();

        assertTrue(granted(waiter).fencingNumber() > holder.fencingNumber());
    }

    @Test
    void renewalsKeepTheLockUntilItsKeyIsDeleted() {
        awaitInCluster(() -> {
            Lease lease = granted(client.lock("a", SHORT).request());
            cluster.vertx().timer(1_200).await();
            boolean kept = !status().holders().isEmpty() && lease.isHeld();
            client.delete("locks/a").await();
            return lossOf(lease).await().contains("somebody else") && kept;
        });
    }

    @Test
    void anUnconfirmedGrantIsReleased() {
        proxy.dropsResponse = line -> line.startsWith("POST");
        TrivetClient unlucky = impatientClient();
        // On a slow machine the release can time out too, so each try has its own lock.
        List<String> names = new ArrayList<>();
        awaitInCluster(() -> {
            names.add(UUID.randomUUID().toString());
            refusal(unlucky.lock(names.get(names.size() - 1), LONG).tryAcquire());
            return names.stream()
                    .anyMatch(name -> proxy.hasSeen("DELETE /v1/locks/" + name)
                            && client.get("locks/" + name).await().isEmpty());
        });
    }

    @Test
    void aHolderWithoutRenewalsKeepsItsLockForTheWholeLease() {
        Duration length = Duration.ofSeconds(4);
        TrivetLock lock = newClient(proxy.clientOptions()).lock("a", new LockOptions().setLease(length));
        proxy.holdsRequest = line -> line.startsWith("PUT");
        long start = System.nanoTime();
        lossOf(granted(lock.request())).await();
        awaitInCluster(() -> proxy.hasSeen("DELETE"));
        // A slow machine can only make this time longer.
        assertTrue(System.nanoTime() - start > length.minusMillis(10).toNanos());
    }

    @Test
    void aLateWriteBlocksOthersOnlyUntilItExpires() {
        proxy.holdsRequest = line -> line.startsWith("POST");
        refusal(impatientClient().lock("a", SHORT).tryAcquire());
        proxy.deliverHeld();
        granted(client.lock("a", LONG).request());
    }
}
