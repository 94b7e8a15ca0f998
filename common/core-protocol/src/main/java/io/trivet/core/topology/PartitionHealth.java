package io.trivet.core.topology;

import java.util.stream.IntStream;

/**
 * Tells which partitions are under-replicated or unavailable. Gateways, status endpoints and metrics all use this
 * class, so that they agree.
 *
 * @param down the workers whose replicas cannot vote
 */
public record PartitionHealth(ClusterMap map, WorkerSet down) {
    public boolean isUnavailable(int partition) {
        return !down.isEmpty()
                && Quorum.of(map.config(partition)).verdict(WorkerSet.empty(), down) == Quorum.Verdict.LOST;
    }

    public boolean isUnderReplicated(int partition) {
        return map.config(partition).voters().minus(down).size() < map.replicationFactor();
    }

    public IntStream unavailable() {
        return IntStream.range(0, map.partitions().size()).filter(this::isUnavailable);
    }

    public IntStream underReplicated() {
        return IntStream.range(0, map.partitions().size()).filter(this::isUnderReplicated);
    }

    /** Returns the workers that hold a replica of the partition and are down. */
    public WorkerSet downReplicas(int partition) {
        return WorkerSet.of(
                map.config(partition).replicas().stream().filter(down::contains).toArray());
    }
}
