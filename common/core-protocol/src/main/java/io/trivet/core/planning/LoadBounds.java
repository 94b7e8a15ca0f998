package io.trivet.core.planning;

import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Computes how many replicas each worker should hold, and how many of one partition each zone may hold.
 *
 * <p>The <em>zone limit</em> and the <em>cap</em> are hard limits. The balancer aims for a load between <em>low</em>
 * and <em>high</em>, which are the fair load rounded down and up. Filling workers to the cap would save moves now, but
 * would cost more when a new worker lowers the cap.
 *
 * <p>With zones of equal size, all workers have the same fair load. Otherwise workers in small zones hold more, so
 * that partitions stay spread over the zones. The cap rises as far as the zone limit requires.
 */
final class LoadBounds {

    private static final double MAX_LOAD_FACTOR = 1.25;
    private static final double EPSILON = 1e-6;
    private static final int BISECTIONS = 60;

    private final PlacementCandidates candidates;
    private final int zoneLimit;
    private final int cap;
    private final int[] low;
    private final int[] high;

    LoadBounds(PlacementCandidates candidates, int partitions, int replicas) {
        this.candidates = candidates;
        this.low = new int[candidates.zoneCount()];
        this.high = new int[candidates.zoneCount()];
        // With an even number of replicas, the loss of half of them already costs the quorum.
        this.zoneLimit = IntStream.of((replicas - 1) / 2, replicas / 2)
                // While a running cluster gets its zones, the first two workers with one would receive all partitions.
                .filter(limit -> candidates.allHaveZones())
                .filter(limit -> total(zone -> share(zone, limit)) + EPSILON >= replicas)
                .findFirst()
                .orElse(replicas);
        double all = partitions * (double) replicas;
        double mean = all / candidates.size();
        IntToDoubleFunction most = zone -> partitions * share(zone, zoneLimit);
        this.cap = (int) Math.max(
                Math.floor(Math.min(partitions, Math.max(MAX_LOAD_FACTOR * mean, mean + 1)) + EPSILON),
                Math.ceil(level(all, zone -> 0, most) - EPSILON));

        // A worker exceeds the load that keeps partitions evenly spread only if the replicas do not fit otherwise.
        int evenlySpread = Math.ceilDiv(replicas, candidates.zoneCount());
        IntToDoubleFunction spread = zone -> Math.min(cap, partitions * share(zone, evenlySpread));
        boolean canSpread = total(spread) + EPSILON >= all;
        IntToDoubleFunction from = canSpread ? zone -> 0 : spread;
        IntToDoubleFunction to = canSpread ? spread : most;
        double level = level(all, from, to);
        for (int zone = 0; zone < candidates.zoneCount(); zone++) {
            double fairLoad = clamp(level, zone, from, to);
            low[zone] = (int) Math.floor(fairLoad + EPSILON);
            high[zone] = (int) Math.ceil(fairLoad - EPSILON);
        }
    }

    /** Returns the most replicas of one partition in one zone. It is a majority only if the workers leave no choice. */
    int zoneLimit() {
        return zoneLimit;
    }

    int cap() {
        return cap;
    }

    int low(int worker) {
        return low[candidates.zoneOf(worker)];
    }

    int high(int worker) {
        return high[candidates.zoneOf(worker)];
    }

    /** Returns the share of all partitions that each worker of a zone holds, if the zone has these replicas of each. */
    private double share(int zone, int replicas) {
        return Math.min(1, replicas / (double) candidates.inZone(zone).length);
    }

    /** Finds by bisection the lowest common load at which all replicas fit, given each zone's range of loads. */
    private double level(double replicas, IntToDoubleFunction from, IntToDoubleFunction to) {
        double lower = 0;
        double upper = replicas;
        for (int i = 0; i < BISECTIONS; i++) {
            double level = (lower + upper) / 2;
            if (total(zone -> clamp(level, zone, from, to)) + EPSILON / 2 < replicas) {
                lower = level;
            } else {
                upper = level;
            }
        }
        return upper;
    }

    private static double clamp(double level, int zone, IntToDoubleFunction from, IntToDoubleFunction to) {
        return Math.max(from.applyAsDouble(zone), Math.min(level, to.applyAsDouble(zone)));
    }

    private double total(IntToDoubleFunction loadInZone) {
        double total = 0;
        for (int zone = 0; zone < candidates.zoneCount(); zone++) {
            total += candidates.inZone(zone).length * loadInZone.applyAsDouble(zone);
        }
        return total;
    }
}
