package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.PartitionPlacement;
import io.trivet.core.topology.WorkerSet;
import java.util.List;

/** Where partitions are to be in the end, by {@link Placement}. The planner goes there step by step. */
final class Placing {

    private Placing() {}

    static List<PartitionPlacement> of(PlannerInput outlook) {
        List<PartitionPlacement> present = outlook.map().partitions().stream()
                .map(assignment -> present(outlook, assignment))
                .toList();
        return Placement.rebalance(present, outlook.candidates(), outlook.replicationFactor());
    }

    /** Where a partition is or is on its way to, without joiners that will not do. */
    private static PartitionPlacement present(PlannerInput outlook, ClusterMap.Assignment assignment) {
        PartitionConfig config = assignment.config();
        if (!config.isJoint()) {
            return PartitionPlacement.of(assignment);
        }
        WorkerSet workers = config.nextVoters();
        for (int joiner : config.joiningReplicas().toArray()) {
            workers = outlook.cannotJoin(joiner) ? workers.without(joiner) : workers;
        }
        int primary = assignment.preferredLeader();
        return new PartitionPlacement(workers, workers.contains(primary) ? primary : PartitionPlacement.NO_LEADER);
    }
}
