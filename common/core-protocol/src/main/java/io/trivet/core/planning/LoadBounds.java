package io.trivet.core.planning;

import java.util.function.IntToDoubleFunction;

/**
 * Computes how many replicas each worker should hold.
 *
 * <p>The <em>cap</em> is a hard limit. The balancer aims for a load between <em>low</em> and <em>high</em>, which are
 * the fair load rounded down and up. Filling workers to the cap would save moves now, but would cost more when a new
 * worker lowers the cap.
 *
 * <p>With zones of equal size, all workers have the same fair load. Otherwise workers in small zones hold more, up to
 * the cap, so that partitions stay spread over the zones.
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

    /** Returns the hard limit per worker, given the total numbers of replicas and workers. */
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

    /**
     * Finds by bisection the common load level at which all replicas fit.
     *
     * @param spreadLoad by zone, the highest load per worker that keeps partitions spread. It is exceeded only if the
     *     replicas do not fit otherwise.
     */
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
