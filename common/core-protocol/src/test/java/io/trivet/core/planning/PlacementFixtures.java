package io.trivet.core.planning;

import io.trivet.core.topology.PartitionPlacement;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds candidates and measures placements for tests. */
final class PlacementFixtures {

    static final int PARTITIONS = 128;
    static final int REPLICAS = 3;

    private PlacementFixtures() {}

    /** Returns workers numbered from 0 and assigned to the zones round-robin. */
    static List<Placement.Candidate> candidates(int workers, int zones) {
        return IntStream.range(0, workers)
                .mapToObj(number -> candidate(number, number % zones))
                .toList();
    }

    static Placement.Candidate candidate(int number, int zone) {
        return new Placement.Candidate(number, "zone-" + zone);
    }

    static Map<Integer, Integer> loads(List<PartitionPlacement> placement) {
        Map<Integer, Integer> loads = new TreeMap<>();
        placement.forEach(each -> each.workers().stream().forEach(worker -> loads.merge(worker, 1, Integer::sum)));
        return loads;
    }

    static int load(List<PartitionPlacement> placement, int worker) {
        return loads(placement).getOrDefault(worker, 0);
    }

    static int maxLoad(List<PartitionPlacement> placement) {
        return loads(placement).values().stream()
                .mapToInt(Integer::intValue)
                .max()
                .orElse(0);
    }

    static Map<Integer, Long> leaderCounts(List<PartitionPlacement> placement) {
        return placement.stream()
                .collect(Collectors.groupingBy(
                        PartitionPlacement::preferredLeader, TreeMap::new, Collectors.counting()));
    }

    /** Counts the replicas that must be copied. */
    static int moves(List<PartitionPlacement> from, List<PartitionPlacement> to) {
        return IntStream.range(0, from.size())
                .map(p -> to.get(p).workers().minus(from.get(p).workers()).size())
                .sum();
    }

    static double mean(List<PartitionPlacement> placement, int workers) {
        return placement.size() * (double) Math.min(REPLICAS, workers) / workers;
    }

    static int loadCap(List<PartitionPlacement> placement, int workers) {
        double mean = mean(placement, workers);
        return (int) Math.floor(Math.max(1.25 * mean, mean + 1) + 1e-9);
    }

    /** Raises the usual cap to the lowest load at which no zone holds more than it is allowed to. */
    static int loadCap(int partitions, int replicas, Collection<Long> zoneSizes) {
        double mean = partitions * (double) replicas / sum(zoneSizes, size -> size);
        long perZone = (long) allowedInZone(replicas, zoneSizes) * partitions;
        return IntStream.iterate((int) Math.floor(Math.max(1.25 * mean, mean + 1) + 1e-9), cap -> cap + 1)
                .filter(cap -> sum(zoneSizes, size -> Math.min(size * Math.min(cap, partitions), perZone))
                        >= (long) partitions * replicas)
                .findFirst()
                .orElseThrow();
    }

    /** Returns less than half of the voters if the zones allow that, or else half, or else all. */
    static int allowedInZone(int voters, Collection<Long> zoneSizes) {
        return IntStream.of((voters - 1) / 2, voters / 2)
                .filter(limit -> sum(zoneSizes, size -> Math.min(size, limit)) >= voters)
                .findFirst()
                .orElse(voters);
    }

    static Collection<Long> zoneSizes(Collection<Placement.Candidate> candidates) {
        return candidates.stream()
                .collect(Collectors.groupingBy(Placement.Candidate::zone, Collectors.counting()))
                .values();
    }

    private static long sum(Collection<Long> zoneSizes, ToLongFunction<Long> perZone) {
        return zoneSizes.stream().mapToLong(perZone).sum();
    }

    static int maxMoves(double ideal) {
        return (int) Math.floor(Math.max(1.3 * ideal, ideal + 2) + 1e-9);
    }

    /** Partitions that have two replicas in one zone. */
    static List<PartitionPlacement> crowded(
            List<PartitionPlacement> placement, Collection<Placement.Candidate> candidates) {
        Map<Integer, String> zones = zones(candidates);
        return placement.stream()
                .filter(each ->
                        each.workers().stream().mapToObj(zones::get).distinct().count()
                                < each.workers().size())
                .toList();
    }

    static Map<Integer, String> zones(Collection<Placement.Candidate> candidates) {
        Map<Integer, String> zones = new HashMap<>();
        candidates.forEach(each -> zones.put(each.number(), each.zone()));
        return zones;
    }

    static Placement.Candidate any(Collection<Placement.Candidate> candidates, Random random) {
        return candidates.stream()
                .skip(random.nextInt(candidates.size()))
                .findFirst()
                .orElseThrow();
    }
}
