package io.trivet.core.planning;

import io.trivet.core.topology.PartitionPlacement;
import io.trivet.core.topology.WorkerSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where the replicas of each partition should be.
 *
 * <p>A placement is a step from the present one and moves as little as it can, so it is no function of the workers
 * alone. What stays is kept; what is missing is placed by consistent hashing with bounded loads; then zones are spread
 * and loads evened out, in this order of importance:
 *
 * <ol>
 *   <li>replicas of a partition are on distinct workers, as many as wanted or as there are workers;
 *   <li>no worker holds more than max(1.25 × mean, mean + 1) replicas;
 *   <li>replicas of a partition are in distinct zones;
 *   <li>workers hold equally many, and few replicas move.
 * </ol>
 *
 * <p>The result depends on nothing but the arguments, and not on the order in which candidates are given.
 */
public final class Placement {

    private Placement() {}

    /** The placement of partitions that are nowhere yet. */
    public static List<PartitionPlacement> initial(
            int partitions, Collection<Candidate> candidates, int replicationFactor) {
        return rebalance(Collections.nCopies(partitions, PartitionPlacement.none()), candidates, replicationFactor);
    }

    /** The placement to go for from the present one. Whoever is no candidate loses its replicas. */
    public static List<PartitionPlacement> rebalance(
            List<PartitionPlacement> current, Collection<Candidate> candidates, int replicationFactor) {
        if (replicationFactor <= 0) {
            throw new IllegalArgumentException("number of replicas: " + replicationFactor);
        }
        PlacementCandidates indexed = new PlacementCandidates(candidates);
        if (indexed.size() == 0) {
            return Collections.nCopies(current.size(), PartitionPlacement.none());
        }
        int possible = Math.min(replicationFactor, indexed.size());
        PlacementDraft draft = new PlacementDraft(indexed, current, possible);
        LoadBounds bounds = new LoadBounds(indexed, current.size(), possible);
        if (!draft.isFull()) {
            new PlacementFilling(draft, bounds).run(); // a ring is costly, and nearly always nothing is missing
        }
        settle(draft, bounds);
        int[] leaders = new PreferredLeaderBalancer(draft, current).balance();
        return IntStream.range(0, current.size())
                .mapToObj(partition -> toPlacement(draft, partition, leaders[partition], current.get(partition)))
                .toList();
    }

    /** Evening out may make room for spreading. Neither undoes the other's work, so this ends. */
    private static void settle(PlacementDraft draft, LoadBounds bounds) {
        int before;
        do {
            before = draft.moveCount();
            new Spreading(draft, bounds).run();
            new ReplicaBalancer(draft, bounds).run();
        } while (draft.moveCount() > before);
    }

    /** Nearly all partitions stay where they are, and then nothing new is made. */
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

    /** A worker on which replicas may be placed, and the zone that it shares its misfortunes with. */
    public record Candidate(int number, String zone) {

        public Candidate {
            if (number < 0 || number > WorkerSet.MAX_NUMBER || WorkerSet.isController(number)) {
                throw new IllegalArgumentException("not a worker's number: " + number);
            }
        }
    }
}
