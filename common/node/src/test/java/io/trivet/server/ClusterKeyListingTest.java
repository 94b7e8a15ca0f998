package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.OperationId;
import io.trivet.core.routing.GatewayResult;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.backend.KeyListing.Query;
import io.trivet.http.backend.UnavailableException;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ClusterKeyListingTest {
    private static final long TIMEOUT_MILLIS = 10_000;

    private final RpcClientFixture fixture = new RpcClientFixture();

    private Future<KeyListing.Page> list() {
        return list(operation ->
                Future.succeededFuture(new GatewayResult.NotApplied(OperationId.NONE, GatewayResult.Reason.DEADLINE)));
    }

    private Future<KeyListing.Page> list(Backend.Operations reads) {
        ListingLeaderSearch search = new ListingLeaderSearch(reads);
        ClusterKeyListing listing = new ClusterKeyListing(
                fixture.endpoint, fixture.localNode.scheduler(), fixture.cluster, fixture.directory, search);
        return listing.page(new Query(Bytes.EMPTY, Bytes.EMPTY, 100, false, 1 << 20, TIMEOUT_MILLIS));
    }

    private static List<String> keys(Future<KeyListing.Page> page) {
        return page.result().items().stream()
                .map(item -> new String(item.key().array()))
                .toList();
    }

    @Test
    void eachLaneIsAskedOnceForAllItsPartitions() {
        fixture.leadAll();
        fixture.lanes.get(0).store("b", 1);
        fixture.lanes.get(1).store("a", 1);
        Future<KeyListing.Page> page = list();
        fixture.network.advance(10);
        assertEquals(List.of("a", "b"), keys(page));
        fixture.lanes.forEach(lane -> assertEquals(1, lane.requests.size()));
    }

    @Test
    void retriesPartitionsWithoutAVerifiedLeader() {
        fixture.leadAll();
        fixture.lanes.get(2).store("late", 1);
        fixture.lanes.get(2).verified.clear();
        Future<KeyListing.Page> page = list();
        fixture.network.advance(500);
        assertFalse(page.isComplete());
        fixture.leadAll();
        fixture.network.advance(200);
        assertEquals(List.of("late"), keys(page));
        assertEquals(1, fixture.lanes.get(0).requests.size());
    }

    @Test
    void aFrozenLeaderDoesNotUseUpTheTimeout() {
        fixture.leadAll();
        fixture.workers.get(0).freeze(60_000);
        Future<KeyListing.Page> page = list();
        fixture.network.advance(2_500);
        fixture.lanes.get(1).verified.addAll(fixture.lanes.get(0).verified);
        fixture.lanes.get(1).store("taken over", 1);
        fixture.network.advance(2_500);
        assertTrue(page.succeeded());
        assertEquals(List.of("taken over"), keys(page));
    }

    @Test
    void aFrozenLeaderTriggersAFailover() {
        fixture.leadAll();
        fixture.workers.get(0).freeze(60_000);

        Future<KeyListing.Page> page = list(read -> {
            fixture.lanes.get(1).store("taken over", 1);
            fixture.lanes.get(1).verified.add(fixture.map.partitionOf(read.key().array()));
            return Future.succeededFuture(new GatewayResult.Found(OperationId.NONE, 1, Optional.empty()));
        });
        fixture.network.advance(TIMEOUT_MILLIS / 10);
        assertEquals(List.of("taken over"), keys(page));
        assertEquals(1, fixture.lanes.get(2).requests.size());
    }

    @Test
    void takesNoLockInAHealthyCluster() throws Exception {
        fixture.leadAll();
        synchronized (fixture.availability) {
            assertFalse(CompletableFuture.supplyAsync(this::list)
                    .get(10, TimeUnit.SECONDS)
                    .failed());
        }
    }

    @Test
    void failsAtOnceWithoutAQuorum() {
        fixture.availability.start(fixture.maps);
        fixture.workers.get(0).freeze(60_000);
        fixture.workers.get(1).freeze(60_000);
        fixture.network.advance(7_000);
        assertEquals(
                "Cannot list keys: most replicas of a partition are down.",
                assertInstanceOf(UnavailableException.class, list().cause()).getMessage());
    }

    @Test
    void failsInsteadOfReturningAnIncompletePage() {
        fixture.leadAll();
        fixture.lanes.get(1).verified.clear();
        Future<KeyListing.Page> page = list();
        fixture.network.advance(TIMEOUT_MILLIS);
        assertEquals(
                "Cannot list keys: no leader is ready for 2 of the partitions.",
                assertInstanceOf(UnavailableException.class, page.cause()).getMessage());
    }
}
