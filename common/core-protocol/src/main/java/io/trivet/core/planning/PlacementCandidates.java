package io.trivet.core.planning;

import io.trivet.core.topology.WorkerInfo;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The workers that may hold replicas and their zones, both indexed from 0.
 *
 * <p>The placement classes refer to workers and zones by these indexes, so loads fit into plain arrays. The indexes
 * follow the sort order, which makes the result independent of the caller's order.
 */
final class PlacementCandidates {

    private final int[] numbers;
    private final int[] zoneOf;
    private final int[] leaderRanks;
    private final int[][] workersByZone;
    private final boolean allHaveZones;

    PlacementCandidates(Collection<Placement.Candidate> candidates) {
        List<Placement.Candidate> sorted = candidates.stream()
                .sorted(Comparator.comparingInt(Placement.Candidate::number))
                .toList();
        numbers = sorted.stream().mapToInt(Placement.Candidate::number).toArray();
        if (Arrays.stream(numbers).distinct().count() < numbers.length) {
            throw new IllegalArgumentException("two candidates have the same worker number");
        }
        List<String> zones = sorted.stream()
                .map(Placement.Candidate::zone)
                .distinct()
                .sorted()
                .toList();
        allHaveZones = !zones.contains(WorkerInfo.DEFAULT_ZONE);
        zoneOf = sorted.stream().mapToInt(each -> zones.indexOf(each.zone())).toArray();
        leaderRanks = sorted.stream().mapToInt(Placement.Candidate::leaderRank).toArray();
        workersByZone = new int[zones.size()][];
        Arrays.setAll(
                workersByZone,
                zone -> workers().filter(each -> zoneOf[each] == zone).toArray());
    }

    int size() {
        return numbers.length;
    }

    IntStream workers() {
        return IntStream.range(0, numbers.length);
    }

    int number(int worker) {
        return numbers[worker];
    }

    /** Returns the index for a worker number, or a negative value if that worker is not a candidate. */
    int indexOf(int number) {
        return Arrays.binarySearch(numbers, number);
    }

    int leaderRank(int worker) {
        return leaderRanks[worker];
    }

    boolean allHaveZones() {
        return allHaveZones;
    }

    int zoneCount() {
        return workersByZone.length;
    }

    int zoneOf(int worker) {
        return zoneOf[worker];
    }

    int[] inZone(int zone) {
        return workersByZone[zone];
    }
}
