package io.trivet.core.planning;

import io.trivet.core.topology.PartitionPlacement;
import io.trivet.core.topology.WorkerSet;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A placement in the making: which workers of the crew hold which partition. It is the one mutable thing that the steps
 * of a placement hand to each other, and it knows where it started from.
 */
final class PlacementDraft {

    private final PlacementCandidates candidates;
    private final List<PartitionPlacement> previous;
    private final int replicationFactor;
    private final long[] ringPoints;
    private final int[][] workersOf;
    private final int[] load;
    private int moveCount;

    /** What is left of the present replicas when those that nothing may be placed on are gone. */
    PlacementDraft(PlacementCandidates candidates, List<PartitionPlacement> previous, int replicationFactor) {
        this.candidates = candidates;
        this.previous = previous;
        this.replicationFactor = replicationFactor;
        this.ringPoints = HashRing.partitionPoints(previous.size());
        this.workersOf = new int[previous.size()][];
        this.load = new int[candidates.size()];
        Arrays.setAll(workersOf, this::keptWorkers);
        Arrays.stream(workersOf).flatMapToInt(Arrays::stream).forEach(worker -> load[worker]++);
    }

    PlacementCandidates candidates() {
        return candidates;
    }

    int partitionCount() {
        return workersOf.length;
    }

    /** How many replicas each partition is to have. */
    int replicationFactor() {
        return replicationFactor;
    }

    /** The place of a partition on the ring. */
    long ringPoint(int partition) {
        return ringPoints[partition];
    }

    int load(int worker) {
        return load[worker];
    }

    boolean isFull(int partition) {
        return workersOf[partition].length == replicationFactor;
    }

    /** Whether nothing is missing anywhere. */
    boolean isFull() {
        return Arrays.stream(workersOf).allMatch(held -> held.length == replicationFactor);
    }

    /** The workers that hold a partition; not to be changed, and valid until the next move. */
    int[] workersOf(int partition) {
        return workersOf[partition];
    }

    boolean holds(int worker, int partition) {
        for (int each : workersOf[partition]) {
            if (each == worker) {
                return true;
            }
        }
        return false;
    }

    /** Whether a worker held a partition before this placement began; what it did not hold costs nothing to move. */
    boolean heldBefore(int worker, int partition) {
        return previous.get(partition).workers().contains(candidates.number(worker));
    }

    /** Whether the same workers hold a partition as before this placement began. */
    boolean isUnchanged(int partition) {
        boolean same =
                workersOf[partition].length == previous.get(partition).workers().size();
        for (int worker : workersOf[partition]) {
            same &= heldBefore(worker, partition);
        }
        return same;
    }

    int countInZone(int partition, int zone) {
        int count = 0;
        for (int each : workersOf[partition]) {
            count += candidates.zoneOf(each) == zone ? 1 : 0;
        }
        return count;
    }

    /** Whether a move leaves the partition spread over the zones at least as well as it is. */
    boolean keepsSpread(int partition, int from, int to) {
        int source = candidates.zoneOf(from);
        int target = candidates.zoneOf(to);
        return source == target || countInZone(partition, target) < countInZone(partition, source);
    }

    void add(int partition, int worker) {
        int[] held = workersOf[partition];
        workersOf[partition] = Arrays.copyOf(held, held.length + 1);
        workersOf[partition][held.length] = worker;
        load[worker]++;
    }

    void move(int partition, int from, int to) {
        int[] held = workersOf[partition];
        int at = 0;
        while (held[at] != from) {
            at++;
        }
        held[at] = to;
        load[from]--;
        load[to]++;
        moveCount++;
    }

    /** How many moves there were so far. */
    int moveCount() {
        return moveCount;
    }

    private int[] keptWorkers(int partition) {
        WorkerSet held = previous.get(partition).workers();
        int[] workers = new int[held.size()];
        int count = 0;
        for (int i = 0; i < workers.length; i++) {
            workers[count] = candidates.indexOf(held.get(i));
            count += workers[count] >= 0 ? 1 : 0;
        }
        workers = Arrays.copyOf(workers, count);
        while (workers.length > replicationFactor) {
            int surplus = inMostCrowdedZone(workers);
            workers = Arrays.stream(workers).filter(each -> each != surplus).toArray();
        }
        return workers;
    }

    private int inMostCrowdedZone(int[] workers) {
        int found = workers[0];
        for (int worker : workers) {
            found = countInSameZone(worker, workers) >= countInSameZone(found, workers) ? worker : found;
        }
        return found;
    }

    private long countInSameZone(int worker, int[] workers) {
        return IntStream.of(workers)
                .filter(each -> candidates.zoneOf(each) == candidates.zoneOf(worker))
                .count();
    }
}
