package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.PartitionPlacement;
import io.trivet.core.topology.WorkerSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Who is to lead. A worker that is only down stays primary: it comes back, and somebody leads in its place meanwhile
 * without the map saying so.
 */
final class PreferredLeaderPlanner {

    private final PlannerInput input;
    private final List<PartitionPlacement> targets;

    PreferredLeaderPlanner(PlannerInput input, List<PartitionPlacement> targets) {
        this.input = input;
        this.targets = targets;
    }

    /** The primary of a partition that gets another config: the present one if it still can be. */
    int leaderFor(MapDraft draft, int partition, PartitionConfig config) {
        int current = draft.get(partition).preferredLeader();
        return config.isReplica(current) ? current : successor(draft, partition, config);
    }

    /** Hands over what its primary should not keep; then what evens out how much each worker leads. */
    void plan(MapDraft draft) {
        List<Integer> uneven = new ArrayList<>();
        boolean settled = true;
        for (int partition = 0; partition < draft.partitionCount(); partition++) {
            ClusterMap.Assignment assignment = draft.get(partition);
            if (input.isEligible(assignment.preferredLeader())) {
                boolean wanted = targets.get(partition).preferredLeader() == assignment.preferredLeader();
                boolean possible = canHandOver(partition, assignment);
                settled &= isAtTarget(partition, assignment) && (wanted || possible);
                if (!wanted && possible) {
                    uneven.add(partition);
                }
            } else {
                replace(draft, partition, assignment);
            }
        }
        evenOut(draft, uneven, settled);
    }

    /** During a change a drained primary goes on if it is up, since another leader would begin the filling anew. */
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
     * Placement evens out along chains, of which a part alone helps nobody: they are followed where all of them can be.
     * Otherwise, since somebody is down or still to be filled, only what is better by itself is done.
     */
    private void evenOut(MapDraft draft, List<Integer> uneven, boolean settled) {
        for (int partition : uneven) {
            int from = draft.get(partition).preferredLeader();
            int to = targets.get(partition).preferredLeader();
            if (settled || draft.leaderCount(from) > draft.leaderCount(to) + 1) {
                draft.set(partition, draft.config(partition), to);
            }
        }
    }

    private boolean canHandOver(int partition, ClusterMap.Assignment assignment) {
        int wanted = targets.get(partition).preferredLeader();
        return !assignment.config().isJoint()
                && assignment.config().voters().contains(wanted)
                && input.isUp(wanted)
                && input.isUp(assignment.preferredLeader());
    }

    private boolean isAtTarget(int partition, ClusterMap.Assignment assignment) {
        PartitionConfig config = assignment.config();
        return !config.isJoint()
                && config.voters().equals(targets.get(partition).workers());
    }

    /** Whom placement wants if that one is there, otherwise who is up, stays, and leads least. */
    private int successor(MapDraft draft, int partition, PartitionConfig config) {
        WorkerSet voters = config.voters();
        int wanted = targets.get(partition).preferredLeader();
        return voters.stream()
                .boxed()
                .min(Comparator.comparing((Integer worker) -> !input.isUp(worker))
                        .thenComparing(worker -> !input.isEligible(worker))
                        .thenComparing(worker ->
                                config.isJoint() && !config.nextVoters().contains(worker))
                        .thenComparing(worker -> worker != wanted)
                        .thenComparing(draft::leaderCount)
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
    }
}
