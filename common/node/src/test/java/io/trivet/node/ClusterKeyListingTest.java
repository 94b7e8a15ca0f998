package io.trivet.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowStamp;
import io.trivet.core.listing.ClusterKeyListing;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.listing.KeyListing.Query;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.ListingTransport;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ClusterKeyListingTest {
    private static final long TIMEOUT_MILLIS = 10_000;

    private final RpcClientFixture fixture = new RpcClientFixture();

    /** A worker takes over whenever a gateway asks it for a failover. */
    private final WorkerClient workers = new WorkerClient() {
        @Override
        public Future<OperationResponse> send(int worker, OperationRequest request) {
            if (worker == frozen) {
                return Promise.<OperationResponse>promise().future();
            }
            if (request.failover()) {
                fixture.lanes.get(worker).store("taken over", 1);
                fixture.lanes.get(worker).verified.add(request.partition());
            }
            return Future.succeededFuture(new OperationResponse(new OperationOutcome.Found(Optional.empty()), 0));
        }

        @Override
        public boolean isUnavailable(ClusterMap map, int partition) {
            return fixture.cluster.isUnavailable(map, partition);
        }

        @Override
        public Future<ClusterMap> fetchNewestMap() {
            return Future.succeededFuture(fixture.map);
        }
    };

    private int frozen = -1;

    private Future<KeyListing.Page> list() {
        return list(TIMEOUT_MILLIS);
    }

    private Future<KeyListing.Page> list(long timeoutMillis) {
        Scheduler scheduler = fixture.localNode.scheduler();
        Gateway gateway = new Gateway(1, GatewaySettings.DEFAULTS, scheduler, () -> 1, workers);
        gateway.updateMap(fixture.map);
        LeaderSearch search = new LeaderSearch(gateway);
        RpcLeaderClient leaders = new RpcLeaderClient(fixture.endpoint, fixture.cluster, fixture.directory, search);
        return new ClusterKeyListing(leaders, scheduler, search, () -> 1)
                .page(new Query(KeySpan.of(Bytes.EMPTY, Bytes.EMPTY), 100, false, 1 << 20, false, timeoutMillis));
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
        assertEquals(1, fixture.lanes.get(0).requestsAsLeader());
    }

    @Test
    void aSlowLeaderIsAskedOnlyOnce() {
        fixture.leadAll();
        fixture.workers.get(0).freeze(1_000);

        Future<KeyListing.Page> page = list();
        fixture.network.advance(1_100);

        assertTrue(page.succeeded());
        assertEquals(1, fixture.lanes.get(0).requests.size());
    }

    @Test
    void aLostRequestIsRepeatedWithinAShortTimeout() {
        fixture.leadAll();
        fixture.lanes.get(0).ignoredRequests = 1;

        Future<KeyListing.Page> page = list(1_000);
        fixture.network.advance(1_000);

        assertTrue(page.succeeded());
    }

    @Test
    void aFrozenLeaderTriggersAFailover() {
        fixture.leadAll();
        frozen = 0;
        fixture.workers.get(frozen).freeze(60_000);

        Future<KeyListing.Page> page = list();
        fixture.network.advance(400);

        assertEquals(List.of("taken over"), keys(page));
        assertEquals(1, fixture.lanes.get(2).requestsAsLeader());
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
    void aSnapshotHoldsWritesOnlyIfItFits() {
        BusyLanes lanes = new BusyLanes();
        Scheduler scheduler = fixture.localNode.scheduler();
        Gateway gateway = new Gateway(1, GatewaySettings.DEFAULTS, scheduler, () -> 1, workers);
        gateway.updateMap(fixture.map);
        KeyListing listing = new ClusterKeyListing(lanes, scheduler, new LeaderSearch(gateway), () -> 1);
        KeySpan all = KeySpan.of(Bytes.EMPTY, Bytes.EMPTY);

        Future<KeyListing.Page> page = listing.page(new Query(all, 1, false, 1 << 20, true, 200));
        fixture.network.advance(200);
        assertEquals(KeyListing.Page.TOO_LARGE, page.result());
        assertFalse(lanes.held);

        listing.page(new Query(all, 2, false, 1 << 20, true, 200));
        fixture.network.advance(200);
        assertTrue(lanes.held);
    }

    /** These lanes have two keys, which change all the time. */
    private static final class BusyLanes implements ListingTransport {
        private static final KeyMetadata PRESENT = new KeyMetadata(RowStamp.NONE, 1, KeyState.NEVER, 0, "", 0, 1);

        private boolean held;

        @Override
        public String laneOf(int worker, int partition) {
            return "lane";
        }

        @Override
        public Future<LanePage> list(int worker, LaneQuery query, long timeoutMillis) {
            List<ListedKey> items = Stream.of(Bytes.utf8("a/"), Bytes.utf8("b/"))
                    .filter(query.span()::contains)
                    .map(key -> new ListedKey(key, PRESENT, Optional.empty(), Bytes.EMPTY, 0))
                    .toList();
            List<Ballot> ballots = Collections.nCopies(query.partitions().size(), StubLane.BALLOT);
            return Future.succeededFuture(StubLane.answer(query, ballots, items));
        }

        @Override
        public WorkerHealth health() {
            return WorkerHealth.ALL_HEALTHY;
        }

        @Override
        public Future<SnapshotMark.Answer> mark(int worker, SnapshotMark mark, long timeoutMillis) {
            held |= mark.step() == SnapshotMark.Step.HOLD;
            return Future.succeededFuture(new SnapshotMark.Answer(false, 0));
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
