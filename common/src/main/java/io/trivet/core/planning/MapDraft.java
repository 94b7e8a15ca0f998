package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapBuilder;
import io.trivet.core.topology.PartitionConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The next map in the making, as one step of the planner leaves it to the next. */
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

    /** Whether this partition gets a new config already; a second one in the same map would leave one out. */
    boolean hasNewConfig(int partition) {
        return !config(partition).equals(base.config(partition));
    }

    /**
     * How many partitions are on their way to other workers. Those without their majorities are not: they can neither
     * go on nor be broken off, and must not keep others from being repaired.
     */
    int movingCount() {
        return movingCount;
    }

    /** Of how many partitions a worker is the primary. */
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

    void setReplicationFactor(int replicationFactor) {
        if (replicationFactor != base.replicationFactor()) {
            builder.replicationFactor(replicationFactor);
            changed = true;
        }
    }

    /** The next map, unless it would be the same. */
    Optional<ClusterMap> build() {
        return changed ? Optional.of(builder.build()) : Optional.empty();
    }

    private void count(ClusterMap.Assignment assignment, int delta) {
        leaderCount[assignment.preferredLeader()] += delta;
        movingCount += assignment.config().isJoint() && input.isAvailable(assignment.config()) ? delta : 0;
    }
}
