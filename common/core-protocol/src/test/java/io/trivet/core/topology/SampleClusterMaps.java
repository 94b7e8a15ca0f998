package io.trivet.core.topology;

import io.trivet.core.data.Ballot;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

/** Builds small or random cluster maps for tests. */
final class SampleClusterMaps {

    private SampleClusterMaps() {}

    static WorkerInfo worker(int number) {
        return new WorkerInfo(
                number,
                new UUID(7, number),
                "w" + number,
                1,
                0,
                WorkerInfo.State.ACTIVE,
                "host" + number + ":9000",
                "z");
    }

    /** Workers 0 to 3; partition p is on p, p+1, p+2 modulo 4. */
    static ClusterMap small(int partitions) {
        List<WorkerInfo> workers =
                IntStream.range(0, 4).mapToObj(SampleClusterMaps::worker).toList();
        List<ClusterMap.Assignment> assignments = IntStream.range(0, partitions)
                .mapToObj(p -> new ClusterMap.Assignment(
                        PartitionConfig.of(0, WorkerSet.of(p % 4, (p + 1) % 4, (p + 2) % 4)), p % 4))
                .toList();
        return ClusterMap.initial(
                new UUID(1, 2), 3, workers, assignments, PartitionConfig.of(0, WorkerSet.of(0, 1, 2)));
    }

    static ClusterMap random(Random random, int maxWorkers, int maxPartitions) {
        int workers = 1 + random.nextInt(maxWorkers);
        int step = 1 + random.nextInt(3);
        List<WorkerInfo> known = IntStream.range(0, workers)
                .mapToObj(i -> randomWorker(random, i * step))
                .toList();
        List<ClusterMap.Assignment> partitions = IntStream.range(0, 1 + random.nextInt(maxPartitions))
                .mapToObj(p -> randomAssignment(random, workers, step))
                .toList();
        long version = 1 + (random.nextLong() >>> 1 + random.nextInt(60));
        return new ClusterMap(
                new ClusterMap.Header(
                        1,
                        new UUID(random.nextLong(), random.nextLong()),
                        version,
                        new ClusterPolicy(
                                1 + random.nextInt(5), List.of("east", "west").subList(0, random.nextInt(3))),
                        workers * step + random.nextInt(10),
                        random.nextBoolean() ? ClusterMap.NEVER_RECOVERED : 1 + random.nextLong(version),
                        List.of()),
                known,
                partitions,
                randomConfig(random, workers, step),
                StoredUsers.NONE);
    }

    private static WorkerInfo randomWorker(Random random, int number) {
        WorkerInfo.State[] states = WorkerInfo.State.values();
        return new WorkerInfo(
                number,
                new UUID(random.nextLong(), number),
                randomText(random),
                random.nextLong() >>> 1 + random.nextInt(62),
                random.nextLong() >>> 1 + random.nextInt(62),
                states[random.nextInt(states.length)],
                randomText(random),
                randomText(random));
    }

    private static ClusterMap.Assignment randomAssignment(Random random, int workers, int step) {
        PartitionConfig config = randomConfig(random, workers, step);
        return new ClusterMap.Assignment(
                config, config.replicas().get(random.nextInt(config.replicas().size())));
    }

    private static PartitionConfig randomConfig(Random random, int workers, int step) {
        int epoch = random.nextInt(Ballot.MAX_EPOCH + 1) >>> random.nextInt(20);
        WorkerSet next = random.nextInt(4) == 0 ? randomSet(random, workers, step) : WorkerSet.empty();
        return new PartitionConfig(epoch, randomSet(random, workers, step), next);
    }

    private static WorkerSet randomSet(Random random, int workers, int step) {
        int size = 1 + random.nextInt(5);
        return WorkerSet.of(IntStream.range(0, size)
                .map(i -> random.nextInt(workers) * step)
                .toArray());
    }

    private static String randomText(Random random) {
        int[] codePoints = random.ints(random.nextInt(12), 0, Character.MAX_CODE_POINT + 1)
                .map(each -> random.nextInt(4) == 0 ? each : each % 128)
                .filter(each -> each < Character.MIN_SURROGATE || each > Character.MAX_SURROGATE)
                .toArray();
        return new String(codePoints, 0, codePoints.length);
    }
}
