package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;

/**
 * How far the cluster is from what is planned for it, in partitions.
 *
 * @param moving on their way to other workers now
 * @param waiting that have to move and wait for their turn, or for somebody who could take them
 * @param underReplicated with fewer copies on live workers than there should be
 * @param unavailable without a quorum of live workers: nothing of them is served
 */
public record RebalanceProgress(int moving, int waiting, int underReplicated, int unavailable) {
    public static final RebalanceProgress DONE = new RebalanceProgress(0, 0, 0, 0);

    /** As the planner would go on. */
    public static RebalanceProgress of(ClusterMap map, ClusterHealth health, Planner.Settings settings) {
        return new Planner(settings).progress(map, health);
    }

    public int remaining() {
        return moving + waiting;
    }
}
