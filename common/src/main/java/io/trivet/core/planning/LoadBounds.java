package io.trivet.core.planning;

import java.util.function.IntToDoubleFunction;

/**
 * How many replicas each worker should have.
 *
 * <p>Three numbers. The cap is what is promised: no worker is above it. Low and high are what is aimed at, and they are
 * as close together as can be: within one of the fair share. Aiming at the cap itself would be fewer moves today and
 * more of them on the day when a worker joins and the cap of everybody goes down by one.
 *
 * <p>The fair share is the same for all while zones are equal. A zone need not hold a partition twice as long as the
 * others have room below the cap, so the workers of a large zone get less and those of small ones more.
 */
final class LoadBounds {

    private static final double MAX_LOAD_FACTOR = 1.25;
    private static final double EPSILON = 1e-6;
    private static final int BISECTIONS = 60;

    private final PlacementCandidates candidates;
    private final int cap;
    private final int[] low;
    private final int[] high;

    LoadBounds(PlacementCandidates candidates, int partitions, int replicas) {
        this.candidates = candidates;
        this.cap = Math.min(partitions, cap(partitions * (long) replicas, candidates.size()));
        this.low = new int[candidates.zoneCount()];
        this.high = new int[candidates.zoneCount()];
        int maxReplicasPerZone = (replicas + candidates.zoneCount() - 1) / candidates.zoneCount();
        double[] spreadLoad = new double[candidates.zoneCount()];
        for (int zone = 0; zone < spreadLoad.length; zone++) {
            spreadLoad[zone] = Math.min(cap, maxReplicasPerZone * (double) partitions / candidates.inZone(zone).length);
        }
        computeTargets(spreadLoad, partitions * (double) replicas);
    }

    /** The most replicas that a worker holds when so many are placed on so many workers. */
    static int cap(long replicas, int workers) {
        double mean = replicas / (double) workers;
        return (int) Math.floor(Math.max(MAX_LOAD_FACTOR * mean, mean + 1) + EPSILON);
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

    /** Water flows into all workers alike, first up to what spreads the zones, then, if some is left, up to the cap. */
    private void computeTargets(double[] spreadLoad, double replicas) {
        boolean canSpread = total(zone -> spreadLoad[zone]) + EPSILON >= replicas;
        double lower = 0;
        double upper = cap;
        for (int i = 0; i < BISECTIONS; i++) {
            double level = (lower + upper) / 2;
            if (total(zone -> fairLoad(spreadLoad[zone], level, canSpread)) < replicas) {
                lower = level;
            } else {
                upper = level;
            }
        }
        for (int zone = 0; zone < spreadLoad.length; zone++) {
            double fairLoad = fairLoad(spreadLoad[zone], upper, canSpread);
            low[zone] = (int) Math.floor(fairLoad + EPSILON);
            high[zone] = (int) Math.ceil(fairLoad - EPSILON);
        }
    }

    private static double fairLoad(double spreadLoad, double level, boolean canSpread) {
        return canSpread ? Math.min(spreadLoad, level) : Math.max(spreadLoad, level);
    }

    private double total(IntToDoubleFunction loadInZone) {
        double total = 0;
        for (int zone = 0; zone < candidates.zoneCount(); zone++) {
            total += candidates.inZone(zone).length * loadInZone.applyAsDouble(zone);
        }
        return total;
    }
}
