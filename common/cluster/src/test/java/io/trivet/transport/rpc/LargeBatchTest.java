package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeBatchTest {
    private static final int MIB = 1 << 20;
    private static final long BUDGET = 48L * MIB;

    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final RpcTestNode gateway = network.addNode("c1", RpcLimits.DEFAULT, BUDGET);
    private final RpcTestNode worker = network.addNode("w1", RpcLimits.DEFAULT, BUDGET);
    private final RpcResponse value = randomValue();
    private final RpcTestEndpoint reader = gateway.openEndpoint("main", RpcFixtures::respondAtOnce);
    private final RpcTestEndpoint lane = worker.openEndpoint(
            "lane0",
            (from, request) -> Future.succeededFuture(request.isRead() ? value : RpcFixtures.responseTo(request)));

    private static RpcResponse randomValue() {
        byte[] bytes = new byte[MIB];
        new Random(1).nextBytes(bytes);
        return new RpcResponse.StoredRow(Optional.of(RpcFixtures.row(1, Bytes.of(bytes))));
    }

    private List<Future<RpcResponse>> read(int times) {
        List<Future<RpcResponse>> responses = IntStream.range(0, times)
                .mapToObj(i -> reader.send(lane, RpcFixtures.stored("key")))
                .toList();
        network.advance(200);
        return responses;
    }

    @Test
    void reassemblesChunksInAnyOrder() {
        network.withFaults(0, 20);
        read(3).forEach(response -> assertEquals(value, response.result()));
        assertTrue(network.batches.stream().allMatch(message -> message.length() < 64 << 10));
        assertEquals(0, gateway.memory.used());
        assertEquals(0, worker.memory.used());
    }

    @Test
    void readsAboveTheLimitOfAnAddressAreRefusedAtOnce() {
        List<Future<RpcResponse>> responses = read(150);
        assertEquals(8, responses.stream().filter(Future::succeeded).count());
        assertEquals(
                142,
                responses.stream()
                        .filter(response -> response.cause() instanceof RpcException.RemoteFailure)
                        .count());
    }

    @Test
    void aFrozenReceiverHoldsLimitedMemoryForALimitedTime() {
        worker.blocked = true;
        read(150);
        read(150);
        assertTrue(worker.memory.used() > 5 * MIB && worker.memory.used() < 10 * MIB);
        network.advance(SendQueue.LARGE_BATCH_TIMEOUT_MILLIS);
        assertTrue(worker.memory.used() < MIB);
        lane.endpoint().forget(reader.address());
        assertEquals(0, worker.memory.used());
    }

    @Test
    void dropsABatchWithAMissingChunk() {
        reader.endpoint()
                .receive(BatchChunk.of(lane.address(), 1, Buffer.buffer(new byte[MIB]), 3)
                        .encode());
        assertEquals(MIB, gateway.memory.used());
        network.advance(SendQueue.LARGE_BATCH_TIMEOUT_MILLIS + 1);
        assertEquals(0, gateway.memory.used());
    }

    @Test
    void forgedChunksStayWithinTheBudget() {
        for (int i = 0; i < 2_000; i++) {
            reader.endpoint()
                    .receive(new BatchChunk("forged", i, 100 * BatchChunk.SIZE + 1, 100, new byte[1]).encode());
        }
        assertTrue(gateway.memory.used() <= BUDGET);
    }

    @Test
    void aFullBudgetRefusesValuesAndPassesConfirmations() {
        gateway.memory.reserve(BUDGET);
        worker.memory.reserve(BUDGET);
        assertTrue(((RpcException.NotSent)
                        reader.send(lane, RpcFixtures.accept(MIB)).cause())
                .limit()
                .isPresent());
        Future<RpcResponse> confirmed = reader.send(lane, RpcFixtures.confirm());
        network.advance(10);
        assertTrue(confirmed.succeeded());
    }

    @Test
    void aSmallResponseOvertakesLargeOnes() {
        IntStream.range(0, 3).forEach(i -> reader.send(lane, RpcFixtures.stored("key")));
        Future<RpcResponse> small = reader.send(lane, RpcFixtures.confirm());
        Future<RpcResponse> large = reader.send(lane, RpcFixtures.stored("key"));
        Future<Long> stillWaiting = small.map(response -> reader.endpoint().pendingCount());
        network.advance(100);
        assertEquals(4, stillWaiting.result());
        assertTrue(large.succeeded());
    }
}
