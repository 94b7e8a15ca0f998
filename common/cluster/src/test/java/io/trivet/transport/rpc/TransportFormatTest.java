package io.trivet.transport.rpc;

import static io.trivet.fixture.FixedValues.LINEAGE;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.core.data.Bytes;
import io.trivet.core.planning.AdminCommand;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks the samples of the envelopes and addresses that carry requests and responses. */
final class TransportFormatTest {
    private static final String NODE = EventBusAddresses.sessionPrefix("w1", "s1");
    private static final String OTHER_NODE = EventBusAddresses.sessionPrefix("w2", "s2");
    private static final Buffer BODY = Buffer.buffer("body");

    @Test
    void batches() throws IOException {
        SampleFile file = new SampleFile("batches");
        MessageBatch.Sender sender =
                new MessageBatch.Sender(NODE + "main", new MessageBatch.SenderState(Optional.of(LINEAGE), 40));
        RpcRequest<?> expiring = new RpcRequest.RunCommand(new AdminCommand.Rebalance());
        file.add(
                SampleFormat.ofArrays(
                        batch -> MessageBatchCodecTest.encode(batch).getBytes(), MessageBatchCodec::decode),
                "batch",
                new MessageBatch(
                        sender,
                        900,
                        List.of(
                                new MessageBatch.RequestMessage(5, 0, new RpcRequest.Ping()),
                                new MessageBatch.RequestMessage(6, 500, expiring),
                                new MessageBatch.ResponseMessage(7, new RpcResponse.Ok()))));
        // The lists stand in for chunks, whose arrays do not compare by content.
        BatchChunk chunk = new BatchChunk(NODE + "main", 7, BatchChunk.SIZE + BODY.length(), 1, BODY.getBytes());
        file.add(
                SampleFormat.ofBuffers(any -> chunk.encode(), bytes -> fields(BatchChunk.decode(bytes))),
                "last-chunk",
                fields(chunk));
        file.addResult(
                "addresses",
                List.of(
                        EventBusAddresses.HEARTBEATS,
                        EventBusAddresses.MAPS,
                        EventBusAddresses.PING_ALARMS,
                        EventBusAddresses.remote("w1", "s1", EventBusAddresses.MAIN_ENDPOINT),
                        EventBusAddresses.HEARTBEAT_ENDPOINT,
                        EventBusAddresses.RELAY_ENDPOINT,
                        EventBusAddresses.laneEndpoint(EventBusAddresses.laneOf(5, 3)),
                        EventBusAddresses.gatewayEndpoint(1)));
        file.verify();
    }

    private static List<Object> fields(BatchChunk chunk) {
        return List.of(chunk.from(), chunk.batchId(), chunk.totalBytes(), chunk.index(), Bytes.of(chunk.bytes()));
    }

    @Test
    void relayMessages() throws IOException {
        SampleFile file = new SampleFile("relay-messages");
        SampleFormat<RelayMessage> format = SampleFormat.ofBuffers(RelayMessage::encode, RelayMessage::decode);
        file.add(format, "forward", new RelayMessage.Forward(NODE + "main", BODY));
        file.add(format, "probe", new RelayMessage.Probe(NODE, OTHER_NODE, true));
        file.add(format, "echo", new RelayMessage.Echo(NODE, OTHER_NODE, BODY));
        file.add(format, "known-nodes", new RelayMessage.KnownNodes(NODE, List.of(OTHER_NODE)));
        file.verify(RelayMessage.class);
    }

    /** So a later release can add a type, and the type serves as the format byte. */
    @Test
    void rejectsALaterRelayMessage() {
        Buffer bytes = new RelayMessage.KnownNodes(NODE, List.of()).encode();

        assertThrows(
                IllegalArgumentException.class,
                () -> RelayMessage.decode(bytes.copy().setByte(0, (byte) 100)));
        assertThrows(
                IllegalArgumentException.class,
                () -> RelayMessage.decode(bytes.copy().appendByte((byte) 0)));
    }
}
