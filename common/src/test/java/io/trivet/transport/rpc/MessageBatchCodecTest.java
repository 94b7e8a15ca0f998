package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.codec.ByteWriter;
import io.trivet.core.codec.CodecFuzzing;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageBatchCodecTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void whatIsSealedIsWhatIsOpened(long seed) {
        MessageBatchSamples samples = new MessageBatchSamples(seed);
        for (int i = 0; i < 2_000; i++) {
            MessageBatch batch = samples.batch(8);
            assertEquals(batch, MessageBatchCodec.decode(seal(batch)), "seed " + seed + ", parcel " + i);
        }
    }

    /** So that nobody adds a message and forgets its bytes: a codec that does not know it writes nothing, and fails. */
    @Test
    void thereIsASampleOfEveryMessage() {
        MessageBatchSamples samples = new MessageBatchSamples(4);

        assertEquals(kinds(RpcRequest.class), kinds(samples.rpcRequests()));
        assertEquals(kinds(RpcResponse.class), kinds(samples.rpcResponses()));
        assertEquals(kinds(ReplicaRequest.class), kinds(samples.replicaRequests()));
        assertEquals(kinds(ReplicaResponse.class), kinds(samples.replicaResponses()));
        assertEquals(kinds(OperationOutcome.class), kinds(samples.outcomes()));
        assertEquals(kinds(Operation.Action.class), kinds(samples.actions()));
        assertEquals(kinds(Match.class), kinds(samples.matches()));
    }

    private static Set<Class<?>> kinds(Class<?> sealed) {
        return Set.of(sealed.getPermittedSubclasses());
    }

    private static Set<Class<?>> kinds(List<? extends Supplier<?>> samples) {
        return samples.stream().map(sample -> sample.get().getClass()).collect(Collectors.toSet());
    }

    @Test
    void everyTruncationIsRefused() {
        new MessageBatchSamples(5)
                .oneOfEachType()
                .forEach(batch -> CodecFuzzing.assertTruncationsRejected(
                        seal(batch).getBytes(), bytes -> MessageBatchCodec.decode(Buffer.buffer(bytes))));
    }

    @Test
    void everyFlippedBitIsRefusedOrMakesAnotherParcel() {
        new MessageBatchSamples(6).oneOfEachType().forEach(batch -> {
            byte[] bytes = seal(batch).getBytes();
            for (int bit = 0; bit < bytes.length * 8; bit++) {
                byte[] flipped = bytes.clone();
                flipped[bit / 8] ^= (byte) (1 << bit % 8);
                isRefused(flipped);
            }
        });
    }

    @Test
    void damageIsRefusedOrMakesAnotherParcel() {
        MessageBatchSamples samples = new MessageBatchSamples(7);
        Random random = new Random(8);
        int refused = 0;
        for (int i = 0; i < 10_000; i++) {
            refused += isRefused(CodecFuzzing.mutate(seal(samples.batch(5)).getBytes(), random)) ? 1 : 0;
        }
        assertTrue(refused > 1_000 && refused < 10_000, "refused: " + refused);
    }

    @Test
    void aParcelOfAnotherReleaseIsForeign() {
        byte[] bytes = seal(new MessageBatchSamples(9).batch(3)).getBytes();
        bytes[0]++;

        assertTrue(MessageBatchCodec.hasUnknownFormat(Buffer.buffer(bytes)));
        assertFalse(MessageBatchCodec.hasUnknownFormat(Buffer.buffer()));
        assertThrows(IllegalArgumentException.class, () -> MessageBatchCodec.decode(Buffer.buffer(bytes)));
    }

    /** Or an answer to it would come to a desk as if from its own process. */
    @Test
    void aReturnAddressWithinTheProcessIsRefused() {
        MessageBatch batch = new MessageBatch(
                new MessageBatch.Sender(EventBusAddresses.local("desk"), MessageBatch.SenderState.NONE), 1, List.of());

        assertThrows(IllegalArgumentException.class, () -> MessageBatchCodec.decode(seal(batch)));
    }

    private static boolean isRefused(byte[] bytes) {
        return CodecFuzzing.assertRejectedOrCanonical(
                bytes,
                damaged -> MessageBatchCodec.decode(Buffer.buffer(damaged)),
                batch -> seal(batch).getBytes());
    }

    static Buffer seal(MessageBatch batch) {
        ByteWriter items = new ByteWriter();
        batch.messages().forEach(item -> MessageBatchCodec.write(items, item));
        return MessageBatchCodec.encode(
                batch.from(), batch.sentAtMillis(), batch.messages().size(), items, 0, items.length());
    }
}
