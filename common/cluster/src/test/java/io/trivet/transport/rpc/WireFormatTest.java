package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.KeyHash;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.ClusterMapDiff;
import io.trivet.core.topology.ClusterPolicy;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pins the bytes that nodes exchange. A change of an existing encoding needs a new format number. */
class WireFormatTest {
    private final MessageBatchSamples samples = new MessageBatchSamples(1);

    @Test
    void batchesKeepTheirBytes() {
        assertHash(
                "b723fb34a55969c6",
                Stream.generate(() -> MessageBatchCodecTest.encode(samples.batch(8)))
                        .limit(1_000));
    }

    @Test
    void publishedMapsKeepTheirBytes() {
        ClusterMap map = samples.map();
        ClusterMap.Assignment assignment = map.partitions().get(0);
        ClusterMapDiff diff = new ClusterMapDiff(
                new ClusterMap.Header(1, map.clusterId(), 301, new ClusterPolicy(3, List.of("east")), 9, 200),
                300,
                map.workers(),
                WorkerSet.of(1, 7),
                List.of(
                        new ClusterMapDiff.ChangedPartition(2, assignment),
                        new ClusterMapDiff.ChangedPartition(500, assignment)),
                samples.config());

        assertHash(
                "81539e93d9c077f4",
                Stream.of(
                        Buffer.buffer(ClusterMapCodec.encodeUpdate(map)),
                        Buffer.buffer(ClusterMapCodec.encodeUpdate(diff))));
    }

    @Test
    void chunksKeepTheirBytes() {
        assertHash(
                "a179381e8506c97e",
                Stream.of(BatchChunk.of("sender", 7, Buffer.buffer("abc".repeat(30_000)), 1)
                        .encode()));
    }

    private static void assertHash(String expected, Stream<Buffer> messages) {
        Buffer all = Buffer.buffer();
        messages.forEach(all::appendBuffer);
        assertEquals(expected, Long.toHexString(KeyHash.hash(all.getBytes())));
    }
}
