package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapBuilder;
import io.trivet.core.topology.ClusterPolicy;
import io.trivet.core.topology.PartitionConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The next cluster map while the planner's steps work on it. */
final class MapDraft {

    private final PlannerInput input;
    private final ClusterMap base;
    private final ClusterMapBuilder builder;
    private final List<ClusterMap.Assignment> assignments;
    private final int[] leaderCount;
    private int movingCount;
    private boolean changed;

    MapDraft(PlannerInput input) {
        this.input = input;
        this.base = input.map();
        this.builder = base.nextVersion();
        this.assignments = new ArrayList<>(base.partitions());
        this.leaderCount = new int[base.nextWorkerNumber()];
        assignments.forEach(each -> count(each, 1));
    }

    int partitionCount() {
        return assignments.size();
    }

    ClusterMap.Assignment get(int partition) {
        return assignments.get(partition);
    }

    PartitionConfig config(int partition) {
        return get(partition).config();
    }

    /** Whether the draft already changes this partition's config. A second change in one map would skip an epoch. */
    boolean hasNewConfig(int partition) {
        return !config(partition).equals(base.config(partition));
    }

    /**
     * Counts the replica changes in progress. Changes without a quorum are left out: they cannot proceed, and must not
     * block the repair of other partitions.
     */
    int movingCount() {
        return movingCount;
    }

    /** Counts the partitions that have this worker as their preferred leader. */
    int leaderCount(int worker) {
        return leaderCount[worker];
    }

    void set(int partition, PartitionConfig config, int preferredLeader) {
        ClusterMap.Assignment assignment = new ClusterMap.Assignment(config, preferredLeader);
        if (!assignment.equals(get(partition))) {
            count(get(partition), -1);
            assignments.set(partition, assignment);
            count(assignment, 1);
            builder.partition(partition, config, preferredLeader);
            changed = true;
        }
    }

    void setMapVoters(PartitionConfig config) {
        if (!config.equals(base.mapVoters())) {
            builder.mapVoters(config);
            changed = true;
        }
    }

    void setPolicy(ClusterPolicy policy) {
        if (!policy.equals(base.policy())) {
            builder.policy(policy);
            changed = true;
        }
    }

    /** Returns the next map, or empty if nothing has changed. */
    Optional<ClusterMap> build() {
        return changed ? Optional.of(builder.build()) : Optional.empty();
    }

    private void count(ClusterMap.Assignment assignment, int delta) {
        leaderCount[assignment.preferredLeader()] += delta;
        if (assignment.config().isJoint() && input.isAvailable(assignment.config())) {
            movingCount += delta;
        }
    }
}
