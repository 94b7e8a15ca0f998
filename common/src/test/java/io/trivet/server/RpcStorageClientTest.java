package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.backend.UnavailableException;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcRequest;
import io.vertx.core.Future;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RpcStorageClientTest {
    private static final Bytes KEY = Bytes.utf8("key");
    private static final long LIMIT = 5_000;

    private final RpcClientFixture gate = new RpcClientFixture();
    private final RpcStorageClient stores =
            new RpcStorageClient(gate.desk, gate.here.scheduler(), gate.cluster, gate.directory);

    private Future<WorkerSet> holders(long step, int enough) {
        return stores.holders(KEY, MembershipSamples.stamp(step), enough, LIMIT);
    }

    @Test
    void aWorkersOwnRowIsReadAtTheLaneOfItsPartition() {
        gate.lanes.get(1).store("key", 4);
        Future<Optional<Row>> row = stores.row(1, KEY, LIMIT);
        gate.street.advance(10);
        assertEquals(Optional.of(MembershipSamples.row(4, "value")), row.result());
        int partition = gate.map.partitionOf(KEY.array());
        assertEquals(
                new RpcRequest.GetStoredRow(partition, KEY),
                gate.lanes.get(1).asked.get(0));
    }

    @Test
    void aWorkerThatWasNotHeardIsUnavailableAtOnce() {
        assertInstanceOf(UnavailableException.class, stores.row(9, KEY, LIMIT).cause());
        assertInstanceOf(
                UnavailableException.class,
                stores.page(9, Bytes.EMPTY, 10, false, LIMIT).cause());
    }

    @Test
    void aWorkerThatDoesNotAnswerIsUnavailableAtItsLimit() {
        gate.workers.get(1).freeze(60_000);
        Future<KeyListing.Page> page = stores.page(1, Bytes.EMPTY, 10, false, 1_000);
        gate.street.advance(1_100);
        assertInstanceOf(UnavailableException.class, page.cause());
    }

    @Test
    void enoughHoldersEndTheSearchAlthoughOneWorkerIsFrozen() {
        gate.lanes.forEach(lane -> lane.store("key", 3));
        gate.workers.get(0).freeze(60_000);
        Future<WorkerSet> holders = holders(3, 2);
        gate.street.advance(10);
        assertEquals(WorkerSet.of(1, 2), holders.result());
    }

    @Test
    void anOlderRowIsNoCopyAndIsLookedAtAgain() {
        gate.lanes.get(0).store("key", 3);
        gate.lanes.get(1).store("key", 2);
        gate.lanes.get(2).store("key", 5);
        Future<WorkerSet> holders = holders(3, 3);
        gate.street.advance(100);
        assertFalse(holders.isComplete());
        gate.lanes.get(1).store("key", 3);
        gate.street.advance(100);
        assertEquals(WorkerSet.of(0, 1, 2), holders.result());
        long looks = gate.lanes.get(0).asked.size();
        assertEquals(1, looks, "who has it is not asked again");
    }

    @Test
    void whenTheTimeIsOverItSaysWhoWasSeen() {
        gate.lanes.get(2).store("key", 3);
        gate.workers.get(0).freeze(60_000);
        Future<WorkerSet> holders = holders(3, 3);
        gate.street.advance(LIMIT + 600);
        assertTrue(holders.succeeded());
        assertEquals(WorkerSet.of(2), holders.result());
    }
}
