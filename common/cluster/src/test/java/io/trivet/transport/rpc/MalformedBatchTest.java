package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.CodecFuzzing;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.ClusterMapDiff;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that malformed input is counted, throws no exception, and never completes a pending request. */
class MalformedBatchTest {
    private static final int MANY = 10_000;

    private final RpcTestNetwork network = new RpcTestNetwork(1);
    private final RpcTestEndpoint receiver = network.addNode("w1").openEndpoint("lane0", RpcFixtures::respondAtOnce);
    private final Random random = new Random(2);

    @Test
    void randomBytesAreCounted() {
        for (int i = 0; i < MANY; i++) {
            byte[] bytes = new byte[random.nextInt(200)];
            random.nextBytes(bytes);
            if (bytes.length > 0 && i % 2 == 0) {
                bytes[0] = 1;
            }
            receiver.endpoint().receive(Buffer.buffer(bytes));
        }
        assertEquals(MANY, receiver.count(Count.BATCHES_RECEIVED));
        assertEquals(MANY, receiver.count(Count.BATCHES_INCOMPATIBLE) + receiver.count(Count.BATCHES_MALFORMED));
        assertTrue(receiver.count(Count.BATCHES_INCOMPATIBLE) > 0 && receiver.count(Count.BATCHES_MALFORMED) > 0);
    }

    @Test
    void theEndpointKeepsWorkingAfterCorruptBatches() {
        MessageBatchSamples samples = new MessageBatchSamples(3);
        RpcTestEndpoint other = network.addNode("w2").openEndpoint("lane0", RpcFixtures::respondAtOnce);
        Future<RpcResponse> pending = receiver.send("trivet.w9.s9.lane0", new RpcRequest.Ping());
        for (int i = 0; i < MANY; i++) {
            byte[] bytes = MessageBatchCodecTest.encode(samples.batch(4)).getBytes();
            receiver.endpoint().receive(Buffer.buffer(CodecFuzzing.mutate(bytes, random)));
        }
        assertEquals(MANY, receiver.count(Count.BATCHES_RECEIVED));
        assertTrue(
                receiver.count(Count.BATCHES_MALFORMED) > MANY / 10,
                "malformed: " + receiver.count(Count.BATCHES_MALFORMED));
        assertTrue(
                receiver.count(Count.RESPONSES_UNEXPECTED) > 0 && receiver.count(Count.REQUESTS_RECEIVED) > 0,
                "some were still readable");
        assertFalse(pending.isComplete(), "the real receiver has not responded");

        Future<RpcResponse> response = other.send(receiver, RpcFixtures.stored("key"));
        network.advance(10);
        assertEquals(RpcFixtures.found("key"), response.result());
        assertTrue(network.bugs.isEmpty(), () -> "thrown: " + network.bugs);
    }

    @Test
    void oneMalformedMessageDropsTheWholeBatch() {
        MessageBatchSamples samples = new MessageBatchSamples(4);
        MessageBatch.Message good = new MessageBatch.RequestMessage(1, 100, new RpcRequest.Ping());
        MessageBatch batch = new MessageBatch(samples.batch(0).from(), 1, List.of(good, good));
        byte[] bytes = MessageBatchCodecTest.encode(batch).getBytes();
        bytes[bytes.length - 2] = (byte) 0xFF;
        receiver.endpoint().receive(Buffer.buffer(bytes));

        assertEquals(1, receiver.count(Count.BATCHES_MALFORMED));
        assertEquals(0, receiver.count(Count.REQUESTS_RECEIVED));
    }

    @Test
    void falseLengthsInRequestsAndResponsesAllocateLittle() {
        for (int seed = 0; seed < 2; seed++) {
            new MessageBatchSamples(seed)
                    .oneOfEachType()
                    .map(batch -> MessageBatchCodecTest.encode(batch).getBytes())
                    .forEach(batch -> CodecFuzzing.assertFalseLengthsAllocateLittle(batch, MessageBatchCodec::decode));
        }
    }

    @Test
    void falseLengthsInPublishedMapsAllocateLittle() {
        ClusterMap map = new MessageBatchSamples(5).map();
        WorkerInfo added = new WorkerInfo(4, new UUID(1, 2), "w4", 1, 1, WorkerInfo.State.ACTIVE, "address", "zone");
        PartitionConfig moved = PartitionConfig.of(map.config(0).epoch() + 1, WorkerSet.of(3));
        ClusterMap next = map.withWorker(added).withPartition(0, moved, 3);

        for (Buffer published : List.of(
                Buffer.buffer(ClusterMapCodec.encodeUpdate(next)),
                Buffer.buffer(ClusterMapCodec.encodeUpdate(ClusterMapDiff.between(map, next))))) {
            CodecFuzzing.assertFalseLengthsAllocateLittle(
                    published.getBytes(), bytes -> ClusterMapCodec.decodeUpdate(bytes, Optional.of(map)));
        }
    }

    @Test
    void falseLengthsInChunksAndRelayMessagesAllocateLittle() {
        String node = EventBusAddresses.sessionPrefix("w1", "s1");
        Buffer body = Buffer.buffer("body");
        CodecFuzzing.assertFalseLengthsAllocateLittle(
                BatchChunk.of(node, 1, body, 0).encode().getBytes(), bytes -> BatchChunk.decode(Buffer.buffer(bytes)));
        List<RelayMessage> messages = List.of(
                new RelayMessage.Forward(node, body),
                new RelayMessage.Probe(node, node, true),
                new RelayMessage.Echo(node, node, body),
                new RelayMessage.KnownNodes(node, List.of(node)));
        for (RelayMessage message : messages) {
            assertEquals(message, RelayMessage.decode(message.encode()));
            CodecFuzzing.assertFalseLengthsAllocateLittle(
                    message.encode().getBytes(), bytes -> RelayMessage.decode(Buffer.buffer(bytes)));
        }
    }
}
