package io.trivet.core.planning;

import io.trivet.core.topology.PartitionPlacement;
import io.trivet.core.topology.WorkerSet;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A mutable placement that the balancers work on. Workers are indexes into {@link PlacementCandidates}. */
final class PlacementDraft {

    private final PlacementCandidates candidates;
    private final List<PartitionPlacement> previous;
    private final int replicationFactor;
    private final long[] ringPoints;
    private final int[][] workersOf;
    private final int[] load;
    private int moveCount;

    /** Starts from the previous placement, without surplus replicas and without workers that are not candidates. */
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

    int replicationFactor() {
        return replicationFactor;
    }

    long ringPoint(int partition) {
        return ringPoints[partition];
    }

    int load(int worker) {
        return load[worker];
    }

    boolean isFull(int partition) {
        return workersOf[partition].length == replicationFactor;
    }

    boolean isFull() {
        return Arrays.stream(workersOf).allMatch(held -> held.length == replicationFactor);
    }

    /** The caller must not modify the array, which is valid only until the next move. */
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

    /**
     * Whether the replica existed before this draft. If not, moving it is free, because no data has been copied yet.
     */
    boolean heldBefore(int worker, int partition) {
        return previous.get(partition).workers().contains(candidates.number(worker));
    }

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
            if (candidates.zoneOf(each) == zone) {
                count++;
            }
        }
        return count;
    }

    /** Whether a move leaves the partition at least as well spread over the zones. */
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

    int moveCount() {
        return moveCount;
    }

    private int[] keptWorkers(int partition) {
        WorkerSet held = previous.get(partition).workers();
        int[] workers = new int[held.size()];
        int count = 0;
        for (int i = 0; i < workers.length; i++) {
            workers[count] = candidates.indexOf(held.get(i));
            if (workers[count] >= 0) {
                count++;
            }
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
            if (countInSameZone(worker, workers) >= countInSameZone(found, workers)) {
                found = worker;
            }
        }
        return found;
    }

    private long countInSameZone(int worker, int[] workers) {
        return IntStream.of(workers)
                .filter(each -> candidates.zoneOf(each) == candidates.zoneOf(worker))
                .count();
    }
}
