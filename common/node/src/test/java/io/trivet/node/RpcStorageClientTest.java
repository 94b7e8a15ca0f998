package io.trivet.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcRequest;
import io.vertx.core.Future;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RpcStorageClientTest {
    private static final Bytes KEY = Bytes.utf8("key");
    private static final long TIMEOUT_MILLIS = 5_000;

    private final RpcClientFixture fixture = new RpcClientFixture();
    private final RpcStorageClient storage =
            new RpcStorageClient(fixture.endpoint, fixture.localNode.scheduler(), fixture.cluster, fixture.directory);

    private Future<WorkerSet> holders(long step, int enough) {
        return storage.holders(KEY, MembershipSamples.stamp(step), enough, TIMEOUT_MILLIS);
    }

    @Test
    void readsARowFromTheLaneOfItsPartition() {
        fixture.lanes.get(1).store("key", 4);
        Future<Optional<Row>> row = storage.row(1, KEY, TIMEOUT_MILLIS);
        fixture.network.advance(10);
        assertEquals(Optional.of(MembershipSamples.row(4, "value")), row.result());
        int partition = fixture.map.partitionOf(KEY.array());
        assertEquals(
                new RpcRequest.GetStoredRow(partition, KEY),
                fixture.lanes.get(1).requests.get(0));
    }

    @Test
    void anUnknownWorkerIsUnavailableAtOnce() {
        assertInstanceOf(
                UnavailableException.class, storage.row(9, KEY, TIMEOUT_MILLIS).cause());
        assertInstanceOf(
                UnavailableException.class,
                storage.page(9, Bytes.EMPTY, 10, false, TIMEOUT_MILLIS).cause());
    }

    @Test
    void aFrozenWorkerIsUnavailableAfterTheTimeout() {
        fixture.workers.get(1).freeze(60_000);
        Future<KeyListing.Page> page = storage.page(1, Bytes.EMPTY, 10, false, 1_000);
        fixture.network.advance(1_100);
        assertInstanceOf(UnavailableException.class, page.cause());
    }

    @Test
    void enoughReplicasEndTheSearchDespiteAFrozenWorker() {
        fixture.lanes.forEach(lane -> lane.store("key", 3));
        fixture.workers.get(0).freeze(60_000);
        Future<WorkerSet> holders = holders(3, 2);
        fixture.network.advance(10);
        assertEquals(WorkerSet.of(1, 2), holders.result());
    }

    @Test
    void pollsAgainWhileAReplicaHasAnOlderRow() {
        fixture.lanes.get(0).store("key", 3);
        fixture.lanes.get(1).store("key", 2);
        fixture.lanes.get(2).store("key", 5);
        Future<WorkerSet> holders = holders(3, 3);
        fixture.network.advance(100);
        assertFalse(holders.isComplete());
        fixture.lanes.get(1).store("key", 3);
        fixture.network.advance(100);
        assertEquals(WorkerSet.of(0, 1, 2), holders.result());
        long polls = fixture.lanes.get(0).requests.size();
        assertEquals(1, polls, "a worker that has the write is not polled again");
    }

    @Test
    void returnsTheReplicasFoundSoFarAtTheDeadline() {
        fixture.lanes.get(2).store("key", 3);
        fixture.workers.get(0).freeze(60_000);
        Future<WorkerSet> holders = holders(3, 3);
        fixture.network.advance(TIMEOUT_MILLIS + 600);
        assertTrue(holders.succeeded());
        assertEquals(WorkerSet.of(2), holders.result());
    }
}
