package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** A map and a situation, as one asks them of a worker by its number, many thousand times for one plan. */
final class PlannerInput {

    private final ClusterMap map;
    private final ClusterHealth health;
    private final int replicationFactor;
    private final BitSet up = new BitSet();
    private final BitSet down = new BitSet();
    private final BitSet lost = new BitSet();
    private final BitSet active = new BitSet();
    private final BitSet removed = new BitSet();
    private final String[] zones;

    PlannerInput(ClusterMap map, ClusterHealth health, int replicationFactor) {
        this.map = map;
        this.health = health;
        this.replicationFactor = replicationFactor;
        health.lost().stream().forEach(lost::set);
        health.up().minus(health.lost()).stream().forEach(up::set);
        health.down().union(health.lost()).stream().forEach(down::set);
        zones = new String[map.nextWorkerNumber()];
        for (WorkerInfo worker : map.workers()) {
            zones[worker.number()] = worker.zone();
            active.set(worker.number(), worker.state() == WorkerInfo.State.ACTIVE);
            removed.set(worker.number(), worker.state() == WorkerInfo.State.REMOVED);
        }
    }

    ClusterMap map() {
        return map;
    }

    /** How many workers a partition should have. */
    int replicationFactor() {
        return replicationFactor;
    }

    boolean isUp(int worker) {
        return up.get(worker);
    }

    boolean isDown(int worker) {
        return down.get(worker);
    }

    boolean isLost(int worker) {
        return lost.get(worker);
    }

    /** Whether a worker is dead and was removed, so that it never comes back. */
    boolean isRemovedAndDown(int worker) {
        return removed.get(worker) && isDown(worker);
    }

    /** Whether a worker is neither drained nor removed. */
    boolean isActive(int worker) {
        return active.get(worker);
    }

    /** Whether a worker may go on holding what it has: one that is only down may, since it comes back. */
    boolean isEligible(int worker) {
        return active.get(worker) && !lost.get(worker);
    }

    /** Whether a worker can be given something now. */
    boolean isEligibleAndUp(int worker) {
        return isEligible(worker) && isUp(worker);
    }

    IntStream eligibleAndUpWorkers() {
        return up.stream().filter(this::isEligibleAndUp);
    }

    IntStream eligibleWorkers() {
        return active.stream().filter(this::isEligible);
    }

    List<Placement.Candidate> candidates() {
        return eligibleWorkers()
                .mapToObj(worker -> new Placement.Candidate(worker, zones[worker]))
                .toList();
    }

    /** How many of these workers are in one zone with this one. */
    int countInSameZone(int worker, WorkerSet workers) {
        return count(workers, each -> zones[each].equals(zones[worker]));
    }

    /** How many of these workers are up. */
    int countUp(WorkerSet workers) {
        return count(workers, this::isUp);
    }

    /** How many of these workers are not known to be down. */
    int countNotDown(WorkerSet workers) {
        return count(workers, worker -> !isDown(worker));
    }

    boolean isMajorityUp(WorkerSet voters) {
        return isMajority(voters, this::isUp);
    }

    /** Whether somebody may serve this partition, for all that is known. */
    boolean isAvailable(PartitionConfig config) {
        return isMajority(config.voters(), worker -> !isDown(worker))
                && (!config.isJoint() || isMajority(config.nextVoters(), worker -> !isDown(worker)));
    }

    /**
     * Whether a change can be ended. That the joiners have everything is known from the leader; that a majority of the
     * voters to come is there has to be looked at, since they are on their own from then on.
     */
    boolean canCompleteChange(int partition, PartitionConfig config) {
        return health.isSynced(partition, config.epoch())
                && config.joiningReplicas().stream().allMatch(this::isUp)
                && isMajorityUp(config.nextVoters());
    }

    /**
     * Whether a change has no future: a joiner that nobody waits for, or voters to come that cannot agree while the
     * present ones could. As long as it goes on, every write needs both.
     */
    boolean isChangeStuck(PartitionConfig config) {
        return config.joiningReplicas().stream().anyMatch(this::cannotJoin)
                || isMajorityUp(config.voters()) && !isMajority(config.nextVoters(), worker -> !isDown(worker));
    }

    /**
     * Whether a change that brings nobody leaves enough copies, or takes away none that is there. A copy that was one
     * too many when the change began is needed when others have died since.
     *
     * @param staying how many copies of those to come are there
     */
    boolean leavesEnoughReplicas(PartitionConfig config, int staying) {
        WorkerSet leaving = config.voters().minus(config.nextVoters());
        return staying >= replicationFactor || !config.joiningReplicas().isEmpty() || countNotDown(leaving) == 0;
    }

    /** Whether it is no use to fill this worker. */
    boolean cannotJoin(int worker) {
        return isDown(worker) || !isEligible(worker);
    }

    private static boolean isMajority(WorkerSet voters, IntPredicate counted) {
        return count(voters, counted) > voters.size() / 2;
    }

    private static int count(WorkerSet workers, IntPredicate counted) {
        int count = 0;
        for (int i = 0; i < workers.size(); i++) {
            count += counted.test(workers.get(i)) ? 1 : 0;
        }
        return count;
    }
}
