package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Decides when the map switches a partition to another preferred leader.
 *
 * <p>A worker that is down but not lost remains the preferred leader. Until it returns, another replica leads by
 * failover, which needs no map change.
 */
record PreferredLeaderSwitch(PlannerInput input) {
    /** Returns the preferred leader for a new config. The current one stays if it is still a replica. */
    int leaderFor(MapDraft draft, int partition, PartitionConfig config) {
        int current = draft.get(partition).preferredLeader();
        return config.isReplica(current) ? current : successor(draft, partition, config);
    }

    /** Replaces preferred leaders that are lost, draining or removed, and then evens out the rest. */
    void plan(MapDraft draft) {
        List<Integer> uneven = new ArrayList<>();
        boolean settled = true;
        for (int partition = 0; partition < draft.partitionCount(); partition++) {
            ClusterMap.Assignment assignment = draft.get(partition);
            if (input.isEligible(assignment.preferredLeader())) {
                boolean onTarget = input.target(partition).preferredLeader() == assignment.preferredLeader();
                boolean possible = canHandOver(partition, assignment);
                settled &= isAtTarget(partition, assignment) && (onTarget || possible);
                if (!onTarget && possible) {
                    uneven.add(partition);
                }
            } else {
                replace(draft, partition, assignment);
            }
        }
        evenOut(draft, uneven, settled);
    }

    /** A draining leader that is up stays during a replica change, because a new leader would restart the copying. */
    private void replace(MapDraft draft, int partition, ClusterMap.Assignment assignment) {
        PartitionConfig config = assignment.config();
        boolean absent = !input.isUp(assignment.preferredLeader());
        int successor = successor(draft, partition, config);
        boolean better = input.isUp(successor) && (absent || input.isEligible(successor));
        if (better && (absent || !config.isJoint())) {
            draft.set(partition, config, successor);
        }
    }

    /**
     * The target may require a chain of handovers, and half a chain improves nothing. Unless all handovers are possible
     * ({@code settled}), only those are made that improve the balance or the zone on their own.
     */
    private void evenOut(MapDraft draft, List<Integer> uneven, boolean settled) {
        for (int partition : uneven) {
            int from = draft.get(partition).preferredLeader();
            int to = input.target(partition).preferredLeader();
            boolean betterZone = input.leaderRank(to) < input.leaderRank(from);
            if (settled || betterZone || draft.leaderCount(from) > draft.leaderCount(to) + 1) {
                draft.set(partition, draft.config(partition), to);
            }
        }
    }

    private boolean canHandOver(int partition, ClusterMap.Assignment assignment) {
        int wanted = input.target(partition).preferredLeader();
        return !assignment.config().isJoint()
                && assignment.config().voters().contains(wanted)
                && input.isUp(wanted)
                && input.isUp(assignment.preferredLeader());
    }

    private boolean isAtTarget(int partition, ClusterMap.Assignment assignment) {
        PartitionConfig config = assignment.config();
        return !config.isJoint()
                && config.voters().equals(input.target(partition).workers());
    }

    /** Prefers voters that are up and will stay. Among them it picks the target's leader, or else the least busy. */
    private int successor(MapDraft draft, int partition, PartitionConfig config) {
        WorkerSet voters = config.voters();
        int wanted = input.target(partition).preferredLeader();
        return voters.stream()
                .boxed()
                .min(Comparator.comparing((Integer worker) -> !input.isUp(worker))
                        .thenComparing(worker -> !input.isEligible(worker))
                        .thenComparing(worker ->
                                config.isJoint() && !config.nextVoters().contains(worker))
                        .thenComparing(worker -> worker != wanted)
                        .thenComparing(input::leaderRank)
                        .thenComparing(draft::leaderCount)
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
    }
}
