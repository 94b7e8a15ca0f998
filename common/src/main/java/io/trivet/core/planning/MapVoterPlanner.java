package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Who keeps the map: electors that are gone or are to go are replaced, one at a time, as any partition's voters are.
 * Fewer than three, because a cluster began small or was recovered from survivors, become three when there are as many
 * workers: the map must survive what its partitions survive. For that they are spread over the zones, too.
 */
final class MapVoterPlanner {

    private static final int MIN_VOTERS = 3;

    private final PlannerInput input;

    MapVoterPlanner(PlannerInput input) {
        this.input = input;
    }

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

    /** The most urgent of the changes that can be made now; from its beginning a change needs both majorities. */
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
     * Who is drained or removed goes without another one if all that stay are electors already: a worker that keeps the
     * map could never be left. But not while it holds anything, for it may be needed to recover that.
     */
    private WorkerSet dropOne(WorkerSet voters) {
        WorkerSet eligible = WorkerSet.of(input.eligibleWorkers().toArray());
        boolean noReplacement = !eligible.isEmpty() && voters.containsAll(eligible);
        Optional<Integer> leaving = pickLeaving(voters, worker -> !input.isActive(worker));
        return leaving.filter(gone -> noReplacement && input.map().replicaCount(gone) == 0)
                .map(voters::without)
                .orElse(voters);
    }

    /** An even number becomes odd, since it survives no more than one elector fewer would. */
    private WorkerSet grow(WorkerSet voters) {
        int wanted = Math.max(MIN_VOTERS, voters.size() | 1);
        WorkerSet grown = voters;
        for (int size = voters.size(); size < wanted; size++) {
            grown = pickJoining(grown, grown).map(grown::with).orElse(grown);
        }
        return grown.size() == wanted ? grown : voters;
    }

    /** One of two in a zone makes room for a zone that has none, when all are there and nothing else is to be done. */
    private WorkerSet spreadOverZones(WorkerSet voters) {
        OptionalInt inSharedZone = voters.stream()
                .filter(worker -> input.countInSameZone(worker, voters) > 1)
                .max();
        if (inSharedZone.isEmpty() || !voters.stream().allMatch(input::isEligibleAndUp)) {
            return voters;
        }
        WorkerSet rest = voters.without(inSharedZone.getAsInt());
        return pickJoining(voters, voters)
                .filter(worker -> input.countInSameZone(worker, voters) == 0)
                .map(rest::with)
                .orElse(voters);
    }

    /** Of those that are to go: first who is lost, then who is away. */
    private Optional<Integer> pickLeaving(WorkerSet voters, IntPredicate mustLeave) {
        return voters.stream()
                .filter(mustLeave)
                .boxed()
                .min(Comparator.comparing((Integer worker) -> !input.isLost(worker))
                        .thenComparing(input::isUp)
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Whoever is up and no elector yet, rather in a zone that has none. */
    private Optional<Integer> pickJoining(WorkerSet voters, WorkerSet rest) {
        return input.eligibleAndUpWorkers()
                .filter(worker -> !voters.contains(worker))
                .boxed()
                .min(Comparator.comparing((Integer worker) -> input.countInSameZone(worker, rest))
                        .thenComparing(Comparator.naturalOrder()));
    }
}
