package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CodecFuzzing;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition.Match;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageBatchCodecTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomSamplesRoundTrip(long seed) {
        MessageBatchSamples samples = new MessageBatchSamples(seed);
        for (int i = 0; i < 2_000; i++) {
            MessageBatch batch = samples.batch(8);
            assertEquals(batch, MessageBatchCodec.decode(encode(batch).getBytes()), "seed " + seed + ", batch " + i);
        }
    }

    /** Ensures that the other tests cover every new message type. */
    @Test
    void thereIsASampleOfEveryMessage() {
        MessageBatchSamples samples = new MessageBatchSamples(4);

        assertEquals(kinds(RpcRequest.class), kinds(samples.rpcRequests()));
        assertEquals(kinds(RpcResponse.class), kinds(samples.rpcResponses()));
        assertEquals(kinds(ReplicaRequest.class), kinds(samples.replicaRequests()));
        assertEquals(kinds(ReplicaResponse.class), kinds(samples.replicaResponses()));
        assertEquals(kinds(OperationOutcome.class), kinds(samples.outcomes()));
        assertEquals(kinds(Operation.Action.class), kinds(samples.actions(Bytes.EMPTY)));
        assertEquals(kinds(Match.class), kinds(samples.matches()));
    }

    private static Set<Class<?>> kinds(Class<?> sealed) {
        return Stream.of(sealed.getPermittedSubclasses())
                .flatMap(kind -> kind.isSealed() ? kinds(kind).stream() : Stream.of(kind))
                .collect(Collectors.toSet());
    }

    private static Set<Class<?>> kinds(List<? extends Supplier<?>> samples) {
        return samples.stream().map(sample -> sample.get().getClass()).collect(Collectors.toSet());
    }

    @Test
    void rejectsTruncatedInput() {
        new MessageBatchSamples(5)
                .oneOfEachType()
                .forEach(batch ->
                        CodecFuzzing.assertTruncationsRejected(encode(batch).getBytes(), MessageBatchCodec::decode));
    }

    @Test
    void flippedBitsAreRejectedOrCanonical() {
        new MessageBatchSamples(6).oneOfEachType().forEach(batch -> {
            byte[] bytes = encode(batch).getBytes();
            for (int bit = 0; bit < bytes.length * 8; bit++) {
                byte[] flipped = bytes.clone();
                flipped[bit / 8] ^= (byte) (1 << bit % 8);
                isRejected(flipped);
            }
        });
    }

    @Test
    void corruptInputIsRejectedOrCanonical() {
        MessageBatchSamples samples = new MessageBatchSamples(7);
        Random random = new Random(8);
        int rejected = 0;
        for (int i = 0; i < 10_000; i++) {
            rejected += isRejected(CodecFuzzing.mutate(encode(samples.batch(5)).getBytes(), random)) ? 1 : 0;
        }
        assertTrue(rejected > 1_000 && rejected < 10_000, "refused: " + rejected);
    }

    @Test
    void recognizesAnUnknownFormat() {
        byte[] bytes = encode(new MessageBatchSamples(9).batch(3)).getBytes();
        bytes[0]++;

        assertTrue(MessageBatchCodec.hasUnknownFormat(Buffer.buffer(bytes)));
        assertFalse(MessageBatchCodec.hasUnknownFormat(Buffer.buffer()));
        assertThrows(IllegalArgumentException.class, () -> MessageBatchCodec.decode(bytes));
    }

    /** Otherwise the response would reach an endpoint as if it came from its own node. */
    @Test
    void rejectsALocalReturnAddress() {
        MessageBatch batch = new MessageBatch(
                new MessageBatch.Sender(EventBusAddresses.local("main"), MessageBatch.SenderState.NONE), 1, List.of());

        assertThrows(
                IllegalArgumentException.class,
                () -> MessageBatchCodec.decode(encode(batch).getBytes()));
    }

    private static boolean isRejected(byte[] bytes) {
        return CodecFuzzing.assertRejectedOrCanonical(
                bytes, MessageBatchCodec::decode, batch -> encode(batch).getBytes());
    }

    static Buffer encode(MessageBatch batch) {
        ByteWriter messages = new ByteWriter();
        batch.messages().forEach(message -> MessageBatchCodec.write(messages, message));
        return MessageBatchCodec.encode(
                batch.from(), batch.sentAtMillis(), batch.messages().size(), messages, 0, messages.length());
    }
}
