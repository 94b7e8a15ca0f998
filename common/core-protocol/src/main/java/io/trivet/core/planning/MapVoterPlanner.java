package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Chooses the map voters, and replaces those that are lost, draining or removed, one at a time.
 *
 * <p>The map must survive the same failures as the data. So its voters are spread over the zones, and grow to three
 * after a small bootstrap or a recovery.
 */
record MapVoterPlanner(PlannerInput input) {
    private static final int MIN_VOTERS = 3;

    PartitionConfig nextConfig() {
        PartitionConfig config = input.map().mapVoters();
        if (!config.isJoint()) {
            WorkerSet target = target(config.voters());
            return target.equals(config.voters()) ? config : config.beginChange(target);
        }
        if (input.canCompleteChange(ClusterMap.MAP_PARTITION, config)) {
            return config.completeChange();
        }
        return input.isChangeStuck(config) ? config.abortChange() : config;
    }

    /** Returns the most urgent change that can begin now. A change needs both majorities from its start. */
    private WorkerSet target(WorkerSet voters) {
        return Stream.of(replaceOne(voters), dropOne(voters), grow(voters), spreadOverZones(voters))
                .filter(target -> !target.equals(voters))
                .filter(target -> input.isMajorityUp(voters) && input.isMajorityUp(target))
                .findFirst()
                .orElse(voters);
    }

    private WorkerSet replaceOne(WorkerSet voters) {
        Optional<Integer> leaving = pickLeaving(voters, worker -> !input.isEligible(worker));
        WorkerSet rest = leaving.map(voters::without).orElse(voters);
        return leaving.flatMap(gone -> pickJoining(voters, rest))
                .map(rest::with)
                .orElse(voters);
    }

    /**
     * Drops a draining or removed voter if no worker can replace it. Otherwise its drain could never finish. The voter
     * stays while it holds data replicas, because a recovery of that data may need it.
     */
    private WorkerSet dropOne(WorkerSet voters) {
        WorkerSet eligible = WorkerSet.of(input.eligibleWorkers().toArray());
        boolean noReplacement = !eligible.isEmpty() && voters.containsAll(eligible);
        Optional<Integer> leaving = pickLeaving(voters, worker -> !input.isActive(worker));
        return leaving.filter(gone -> noReplacement && input.map().replicaCount(gone) == 0)
                .map(voters::without)
                .orElse(voters);
    }

    /** Grows to an odd number of at least three. Four voters tolerate no more failures than three. */
    private WorkerSet grow(WorkerSet voters) {
        int wanted = Math.max(MIN_VOTERS, voters.size() | 1);
        WorkerSet grown = voters;
        for (int size = voters.size(); size < wanted; size++) {
            grown = pickJoining(grown, grown).map(grown::with).orElse(grown);
        }
        return grown.size() == wanted ? grown : voters;
    }

    /** Moves one voter from the most crowded zone to a zone with at least two fewer, if all voters are healthy. */
    private WorkerSet spreadOverZones(WorkerSet voters) {
        int crowded = voters.stream()
                .boxed()
                .max(Comparator.comparing((Integer worker) -> input.countInSameZone(worker, voters))
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
        WorkerSet rest = voters.without(crowded);
        return pickJoining(voters, voters)
                .filter(worker -> voters.stream().allMatch(input::isEligibleAndUp))
                .filter(worker -> input.countInSameZone(worker, voters) < input.countInSameZone(crowded, rest))
                .map(rest::with)
                .orElse(voters);
    }

    /** Picks a lost voter first, then a voter that is not up. */
    private Optional<Integer> pickLeaving(WorkerSet voters, IntPredicate mustLeave) {
        return voters.stream()
                .filter(mustLeave)
                .boxed()
                .min(Comparator.comparing((Integer worker) -> !input.isLost(worker))
                        .thenComparing(input::isUp)
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Picks a healthy worker that is not yet a voter, from the zone with the fewest remaining voters. */
    private Optional<Integer> pickJoining(WorkerSet voters, WorkerSet rest) {
        return input.receivingWorkers()
                .filter(worker -> !voters.contains(worker))
                .boxed()
                .min(Comparator.comparing((Integer worker) -> input.countInSameZone(worker, rest))
                        .thenComparing(Comparator.naturalOrder()));
    }
}
