package io.trivet.core.topology;

import java.util.List;

/**
 * The choices of the operator that all nodes must know. The active controller copies them from its settings into the
 * cluster map.
 *
 * @param replicationFactor the number of replicas that each partition should have
 * @param leaderZones the zones that should lead, best first. All other zones rank equally, after these.
 */
public record ClusterPolicy(int replicationFactor, List<String> leaderZones) {
    public ClusterPolicy {
        leaderZones = List.copyOf(leaderZones);
        if (replicationFactor <= 0) {
            throw new IllegalArgumentException("the replication factor must be positive");
        }
    }

    /** Any zone may lead. */
    public static ClusterPolicy of(int replicationFactor) {
        return new ClusterPolicy(replicationFactor, List.of());
    }

    /** A lower rank is better. */
    public int leaderRank(String zone) {
        int index = leaderZones.indexOf(zone);
        return index < 0 ? leaderZones.size() : index;
    }
}
