package io.trivet.core.planning;

import io.trivet.core.topology.PartitionPlacement;
import io.trivet.core.topology.WorkerSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Computes which workers should hold each partition.
 *
 * <p>It starts from the current placement and moves as few replicas as it can. Missing replicas are placed by
 * consistent hashing with bounded loads. The goals, most important first:
 *
 * <ol>
 *   <li>Each partition has the configured number of replicas on distinct workers, if there are enough workers.
 *   <li>No zone holds a majority of a partition's replicas, if the workers allow that.
 *   <li>No worker holds more than max(1.25 × mean, mean + 1) replicas, or than the previous goal requires.
 *   <li>The replicas of a partition are in distinct zones.
 *   <li>The load is even, and few replicas move.
 * </ol>
 *
 * <p>The result is deterministic and does not depend on the order of the candidates.
 */
public final class Placement {

    private Placement() {}

    /** Places the partitions of a new cluster. */
    public static List<PartitionPlacement> initial(
            int partitions, Collection<Candidate> candidates, int replicationFactor) {
        return rebalance(Collections.nCopies(partitions, PartitionPlacement.none()), candidates, replicationFactor);
    }

    /** Returns the target placement. Workers that are not candidates lose their replicas. */
    public static List<PartitionPlacement> rebalance(
            List<PartitionPlacement> current, Collection<Candidate> candidates, int replicationFactor) {
        if (replicationFactor <= 0) {
            throw new IllegalArgumentException("the replication factor must be positive: " + replicationFactor);
        }
        PlacementCandidates indexed = new PlacementCandidates(candidates);
        if (indexed.size() == 0) {
            return Collections.nCopies(current.size(), PartitionPlacement.none());
        }
        int replicas = Math.min(replicationFactor, indexed.size());
        PlacementDraft draft = new PlacementDraft(indexed, current, replicas);
        new ReplicaBalancer(draft).balance();
        int[] leaders = new PreferredLeaderBalancer(draft, current).balance();
        return IntStream.range(0, current.size())
                .mapToObj(partition -> toPlacement(draft, partition, leaders[partition], current.get(partition)))
                .toList();
    }

    /** Reuses the previous objects where possible, because nearly all partitions stay where they are. */
    private static PartitionPlacement toPlacement(
            PlacementDraft draft, int partition, int leaderIndex, PartitionPlacement before) {
        int leader = draft.candidates().number(leaderIndex);
        if (!draft.isUnchanged(partition)) {
            int[] numbers = IntStream.of(draft.workersOf(partition))
                    .map(draft.candidates()::number)
                    .toArray();
            return new PartitionPlacement(WorkerSet.of(numbers), leader);
        }
        return before.preferredLeader() == leader ? before : new PartitionPlacement(before.workers(), leader);
    }

    /**
     * A worker that may hold replicas. Workers in the same zone are assumed to fail together.
     *
     * @param leaderRank only the replicas with the lowest rank become a partition's preferred leader
     */
    public record Candidate(int number, String zone, int leaderRank) {
        public Candidate(int number, String zone) {
            this(number, zone, 0);
        }

        public Candidate {
            if (number < 0 || number > WorkerSet.MAX_NUMBER || WorkerSet.isController(number)) {
                throw new IllegalArgumentException("invalid worker number: " + number);
            }
        }
    }
}
