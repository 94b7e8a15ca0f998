package io.trivet.core.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.CodecFuzzing;
import io.trivet.core.upgrade.Release;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterMapCodecTest {

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void randomSamplesRoundTrip(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 500; i++) {
            ClusterMap map = SampleClusterMaps.random(random, 20, 60);

            assertEquals(map, ClusterMapCodec.decode(ClusterMapCodec.encode(map)), "seed " + seed + ", map " + i);
        }
    }

    @Test
    void extremeNumbersSurvive() {
        WorkerInfo worker = new WorkerInfo(
                0x7FFF, new UUID(-1, -1), "", Long.MAX_VALUE, Long.MAX_VALUE, WorkerInfo.State.REMOVED, "", "");
        PartitionConfig config = PartitionConfig.of(Ballot.MAX_EPOCH, WorkerSet.of(0x7FFF));
        List<ClusterMap.Assignment> partitions = List.of(new ClusterMap.Assignment(config, 0x7FFF));
        ClusterMap map = new ClusterMap(
                new ClusterMap.Header(
                        1,
                        new UUID(-1, -1),
                        Long.MAX_VALUE,
                        ClusterPolicy.of(Integer.MAX_VALUE),
                        0x8000,
                        Long.MAX_VALUE,
                        List.of()),
                List.of(worker),
                partitions,
                config,
                StoredUsers.NONE);

        assertEquals(map, ClusterMapCodec.decode(ClusterMapCodec.encode(map)));
    }

    @Test
    void aLargeMapIsBelowTwoMegabytes() {
        byte[] bytes = ClusterMapCodec.encode(large());

        assertTrue(bytes.length < 2_000_000, "bytes: " + bytes.length);
        assertEquals(large(), ClusterMapCodec.decode(bytes));
    }

    @Test
    void rejectsTruncatedInput() {
        byte[] bytes = ClusterMapCodec.encode(SampleClusterMaps.random(new Random(5), 10, 20));
        CodecFuzzing.assertTruncationsRejected(bytes, ClusterMapCodec::decode);
    }

    @Test
    void rejectsAnUnknownFormat() {
        byte[] bytes = ClusterMapCodec.encode(SampleClusterMaps.small(4));
        bytes[0] = (byte) (Release.OWN.highest() + 1);

        assertThrows(ClusterMapCodec.LaterVersionException.class, () -> ClusterMapCodec.decode(bytes, Release.OWN));
    }

    @Test
    void flippedBitsAreRejectedOrCanonical() {
        ClusterMap map = SampleClusterMaps.random(new Random(6), 6, 12);
        byte[] bytes = ClusterMapCodec.encode(map);
        for (int bit = 0; bit < bytes.length * 8; bit++) {
            byte[] flipped = bytes.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);

            assertRejectedOrCanonical(flipped);
        }
    }

    @Test
    void randomInputIsRejectedOrCanonical() {
        Random random = new Random(7);
        for (int i = 0; i < 50_000; i++) {
            byte[] garbage = new byte[random.nextInt(200)];
            random.nextBytes(garbage);
            if (garbage.length > 0) {
                garbage[0] = 1;
            }
            assertRejectedOrCanonical(garbage);
        }
    }

    @Test
    void overwrittenRangesAreRejectedOrCanonical() {
        Random random = new Random(8);
        byte[] bytes = ClusterMapCodec.encode(SampleClusterMaps.random(random, 6, 12));
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = bytes.clone();
            int at = 1 + random.nextInt(damaged.length - 1);
            int end = Math.min(damaged.length, at + 1 + random.nextInt(9));
            Arrays.fill(damaged, at, end, (byte) (random.nextBoolean() ? 0xFF : random.nextInt()));

            assertRejectedOrCanonical(damaged);
        }
    }

    private static void assertRejectedOrCanonical(byte[] bytes) {
        CodecFuzzing.assertRejectedOrCanonical(bytes, ClusterMapCodec::decode, ClusterMapCodec::encode);
    }

    private static ClusterMap large() {
        List<WorkerInfo> workers = IntStream.range(0, 1_000)
                .mapToObj(i -> new WorkerInfo(
                        i,
                        new UUID(i, -i),
                        "worker-" + i,
                        1L << 30,
                        1L << 50,
                        WorkerInfo.State.ACTIVE,
                        "worker-" + i + ".trivet.svc.cluster.local:7000",
                        "zone-" + i % 3))
                .toList();
        List<ClusterMap.Assignment> partitions = IntStream.range(0, ClusterMap.MAX_PARTITIONS)
                .mapToObj(p -> {
                    WorkerSet voters = WorkerSet.of(p % 1_000, (p + 333) % 1_000, (p + 666) % 1_000);
                    WorkerSet next = voters.without(p % 1_000).with((p + 1) % 1_000);
                    return new ClusterMap.Assignment(new PartitionConfig(1_000_000, voters, next), p % 1_000);
                })
                .toList();
        PartitionConfig mapVoters = PartitionConfig.of(1, WorkerSet.of(0, 1, 2));
        return ClusterMap.initial(new UUID(1, 1), 3, workers, partitions, mapVoters);
    }
}
