package io.trivet.transport.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.CodecFuzzing;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.transport.message.Heartbeat.Node;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.rpc.MessageBatchSamples;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HeartbeatCodecTest {
    private final MessageBatchSamples samples = new MessageBatchSamples(1);
    private final Random random = new Random(2);

    @Test
    void randomSamplesRoundTrip() {
        for (int i = 0; i < 2_000; i++) {
            Heartbeat heartbeat = heartbeat();
            assertEquals(heartbeat, HeartbeatCodec.decode(HeartbeatCodec.encode(heartbeat)));
        }
    }

    @Test
    void rejectsTruncatedInput() {
        byte[] bytes = HeartbeatCodec.encode(heartbeat()).getBytes();
        CodecFuzzing.assertTruncationsRejected(bytes, cut -> HeartbeatCodec.decode(Buffer.buffer(cut)));
    }

    @Test
    void corruptInputIsRejectedOrCanonical() {
        for (int i = 0; i < 10_000; i++) {
            byte[] damaged =
                    CodecFuzzing.mutate(HeartbeatCodec.encode(heartbeat()).getBytes(), random);
            CodecFuzzing.assertRejectedOrCanonical(
                    damaged,
                    bytes -> HeartbeatCodec.decode(Buffer.buffer(bytes)),
                    heartbeat -> HeartbeatCodec.encode(heartbeat).getBytes());
        }
    }

    @Test
    void falseLengthsAllocateLittle() {
        for (int i = 0; i < 10; i++) {
            CodecFuzzing.assertFalseLengthsAllocateLittle(
                    HeartbeatCodec.encode(heartbeat()).getBytes(),
                    bytes -> HeartbeatCodec.decode(Buffer.buffer(bytes)));
        }
    }

    @Test
    void readsOnlyTheHeaderOfAnUnknownFormat() {
        Heartbeat heartbeat = heartbeat();
        byte[] bytes = HeartbeatCodec.encode(heartbeat).getBytes();
        bytes[HeartbeatCodec.encode(heartbeat.header()).length()] = 2;
        assertEquals(heartbeat.header(), HeartbeatCodec.decodeHeader(Buffer.buffer(bytes)));

        assertThrows(IllegalArgumentException.class, () -> HeartbeatCodec.decode(Buffer.buffer(bytes)));
    }

    @Test
    void publishedMapsRoundTripAndGarbageIsRejected() {
        var map = samples.map();

        assertEquals(
                Optional.of(map), ClusterMapCodec.decodeUpdate(ClusterMapCodec.encodeUpdate(map), Optional.empty()));
        assertThrows(
                IllegalArgumentException.class,
                () -> ClusterMapCodec.decodeUpdate(Buffer.buffer("rubbish").getBytes(), Optional.empty()));
        assertThrows(IllegalArgumentException.class, () -> ClusterMapCodec.decodeUpdate(new byte[0], Optional.empty()));
    }

    private Heartbeat heartbeat() {
        return new Heartbeat(
                node(),
                samples.optional(() -> new Heartbeat.Cluster(samples.uuid(), 1)),
                samples.optional(samples::lineage),
                samples.number(),
                partitionReport(),
                store(),
                samples.number(),
                samples.number());
    }

    private Node node() {
        return new Node(
                Role.values()[random.nextInt(2)],
                samples.text(),
                samples.text(),
                random.nextBoolean() ? OptionalInt.of(random.nextInt(0x10000)) : OptionalInt.empty(),
                samples.natural(),
                samples.text(),
                samples.text(),
                new Release(samples.text(), samples.natural(), samples.natural()));
    }

    private PartitionReport partitionReport() {
        TreeMap<Integer, Ballot> leads = new TreeMap<>();
        TreeMap<Integer, Integer> synced = new TreeMap<>();
        for (int i = random.nextInt(20); i > 0; i--) {
            leads.put(samples.partition(), samples.ballot());
            synced.put(samples.partition(), samples.natural());
        }
        return new PartitionReport(
                leads,
                synced,
                samples.natural(),
                samples.natural(),
                Impairments.NONE,
                WorkerSet.empty(),
                WorkerSet.empty());
    }

    private StoreReport store() {
        return new StoreReport(
                Status.values()[random.nextInt(Status.values().length)],
                samples.text(),
                samples.number(),
                samples.number(),
                samples.number());
    }
}
