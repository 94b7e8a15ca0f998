package io.trivet.core.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterMapDiffTest {

    private final ClusterMap map = SampleClusterMaps.small(64);

    @Test
    void containsOnlyTheChanges() {
        ClusterMap later = map.withPartition(7, map.config(7).beginChange(WorkerSet.of(0, 1, 2)), 3);
        ClusterMapDiff difference = ClusterMapDiff.between(map, later);

        assertEquals(1, difference.changedPartitions().size());
        assertEquals(7, difference.changedPartitions().get(0).partition());
        assertTrue(difference.changedWorkers().isEmpty()
                && difference.forgottenWorkers().isEmpty());
        assertEquals(Optional.of(later), difference.applyTo(map));
    }

    @Test
    void containsAddedChangedAndForgottenWorkers() {
        ClusterMap grown = map.withWorker(SampleClusterMaps.worker(4)).withWorker(SampleClusterMaps.worker(5));
        ClusterMap later = grown.nextVersion()
                .forgetWorker(5)
                .worker(SampleClusterMaps.worker(4).withState(WorkerInfo.State.DRAINING))
                .worker(SampleClusterMaps.worker(6))
                .build();
        ClusterMapDiff difference = ClusterMapDiff.between(grown, later);

        assertEquals(WorkerSet.of(5), difference.forgottenWorkers());
        assertEquals(2, difference.changedWorkers().size());
        assertEquals(Optional.of(later), difference.applyTo(grown));
    }

    @Test
    void fitsOnItsBaseOnly() {
        ClusterMap second = map.withWorker(SampleClusterMaps.worker(4));
        ClusterMap third = second.withWorker(SampleClusterMaps.worker(5));
        ClusterMapDiff difference = ClusterMapDiff.between(second, third);
        ClusterMap elsewhere = ClusterMap.initial(new UUID(9, 9), 3, map.workers(), map.partitions(), map.mapVoters())
                .withWorker(SampleClusterMaps.worker(4));

        assertEquals(Optional.empty(), difference.applyTo(map));
        assertEquals(Optional.empty(), difference.applyTo(third));
        assertEquals(Optional.empty(), difference.applyTo(elsewhere));
        assertThrows(IllegalArgumentException.class, () -> ClusterMapDiff.between(third, second));
        assertThrows(IllegalArgumentException.class, () -> ClusterMapDiff.between(elsewhere, third));
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void aChainOfRandomChangesLeadsToTheSameMap(long seed) {
        Random random = new Random(seed);
        ClusterMap sent = map;
        ClusterMap received = map;
        for (int i = 0; i < 300; i++) {
            ClusterMap next = changed(sent, random);
            received = overTheWire(ClusterMapDiff.between(sent, next))
                    .applyTo(received)
                    .orElseThrow();
            sent = next;

            assertEquals(sent, received, "seed " + seed + ", step " + i);
        }
        assertEquals(Optional.of(sent), ClusterMapDiff.between(map, sent).applyTo(map));
    }

    @Test
    void damagedBytesAreRejectedOrDecodeToAnotherDiff() {
        Random random = new Random(5);
        byte[] bytes = ClusterMapCodec.encodeDiff(ClusterMapDiff.between(map, changed(changed(map, random), random)));
        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThrows(IllegalArgumentException.class, () -> ClusterMapCodec.decodeDiff(truncated));
        }
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = bytes.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            refuseOrApply(damaged);
        }
    }

    /** Any other exception than the one that is caught fails the test. */
    private void refuseOrApply(byte[] bytes) {
        try {
            ClusterMapCodec.decodeDiff(bytes).applyTo(map);
        } catch (IllegalArgumentException refused) {
            assertTrue(refused.getMessage() != null);
        }
    }

    private static ClusterMapDiff overTheWire(ClusterMapDiff difference) {
        ClusterMapDiff decoded = ClusterMapCodec.decodeDiff(ClusterMapCodec.encodeDiff(difference));
        assertEquals(difference, decoded);
        return decoded;
    }

    private static ClusterMap changed(ClusterMap map, Random random) {
        ClusterMapBuilder change = map.nextVersion();
        for (int i = random.nextInt(6); i >= 0; i--) {
            int partition = random.nextInt(map.partitions().size());
            change.partition(
                    partition,
                    map.config(partition).withNextEpoch(),
                    map.assignment(partition).preferredLeader());
        }
        switch (random.nextInt(5)) {
            case 0 -> change.worker(SampleClusterMaps.worker(map.nextWorkerNumber()));
            case 1 ->
                change.worker(map.workers().get(random.nextInt(4)).withLineage(random.nextInt(99), random.nextInt(99)));
            case 2 ->
                change.mapVoters(map.mapVoters().withNextEpoch())
                        .policy(new ClusterPolicy(1 + random.nextInt(5), List.of("east")));
            case 3 -> change.markRecovered();
            default -> change.forgetWorker(4 + random.nextInt(20));
        }
        return change.build();
    }
}
