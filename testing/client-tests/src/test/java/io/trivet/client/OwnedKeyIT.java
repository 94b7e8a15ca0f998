package io.trivet.client;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.junit5.TrivetExtension;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TrivetExtension.class)
class OwnedKeyIT extends LockFixture {
    private static final Duration BRIEF = Duration.ofSeconds(4);

    @Test
    void manyKeysShareTheirRenewalsAndEndWithTheClient() {
        try (FaultyProxy proxy = new FaultyProxy(cluster.vertx(), cluster.url("w1"))) {
            TrivetClient owner = newClient(proxy.clientOptions());
            List<Future<Lease>> leases = IntStream.range(0, 40)
                    .mapToObj(i -> owner.putOwned("web/" + i, "up", BRIEF.multipliedBy(2)))
                    .toList();
            Future.all(leases).await();
            awaitInCluster(() -> client.list("web/").await().entries().stream().allMatch(key -> key.version() > 2));
            assertTrue(leases.stream().allMatch(lease -> lease.result().isHeld()));
            owner.close().await();
            assertEquals(0, client.count("web/").await());
            assertTrue(proxy.requests.stream()
                            .filter(line -> line.startsWith("POST"))
                            .count()
                    < leases.size());
        }
    }

    @Test
    void anOwnerNeverHarmsItsSuccessor() {
        Lease renewing = client.putOwned("a", "first", BRIEF).await();
        Lease unaware = client.putOwned("b", "first", Duration.ofHours(1)).await();
        assertEquals("precondition-failed", refusal(client.putOwned("b", "second", MINUTE)));
        client.transaction().ifHeld(unaware).put("c", "1").commit().await();
        client.transaction().put("a", "second").put("b", "second").commit().await();

        assertEquals(
                "precondition-failed",
                refusal(client.transaction().ifHeld(unaware).put("c", "2").commit()));
        assertTrue(lossOf(renewing).await().contains("somebody has written"));
        Future.all(renewing.release(), unaware.release()).await();
        for (String key : List.of("a", "b")) {
            assertEquals(Optional.empty(), client.get(key).await().orElseThrow().expiresAt());
        }
    }

    @Test
    void theKeyOfAnIsolatedOwnerExpiresAfterTheOwnerHasGivenUp() {
        try (FaultyProxy proxy = new FaultyProxy(cluster.vertx(), cluster.url("w1"))) {
            proxy.holdsRequest = line -> line.startsWith("POST");
            Lease lease = newClient(proxy.clientOptions())
                    .putOwned("a", "first", Duration.ofSeconds(2))
                    .await();
            awaitInCluster(() -> client.get("a").await().isEmpty());
            assertFalse(lease.isHeld());
            client.put("a", "second").await();
            lease.release().await();
            proxy.deliverHeld();
            assertEquals(1, client.get("a").await().orElseThrow().version());
        }
    }
}
