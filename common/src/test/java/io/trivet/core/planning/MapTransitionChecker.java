package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.Optional;

/** What has to hold between a map and the next one, whatever the situation is. */
final class MapTransitionChecker {

    private final ClusterMap older;
    private final ClusterMap newer;
    private final ClusterHealth situation;
    private final Planner.Settings settings;

    MapTransitionChecker(ClusterMap older, ClusterMap newer, ClusterHealth situation, Planner.Settings settings) {
        this.older = older;
        this.newer = newer;
        this.situation = situation;
        this.settings = settings;
    }

    void check() {
        assertEquals(older.version() + 1, newer.version());
        for (int partition = ClusterMap.MAP_PARTITION;
                partition < older.partitions().size();
                partition++) {
            PartitionConfig from = older.config(partition);
            PartitionConfig to = newer.config(partition);
            if (!from.equals(to)) {
                String what = "partition " + partition + ": " + from + " to " + to + " in " + situation;
                assertEquals(from.epoch() + 1, to.epoch(), what);
                assertTrue(isLegal(partition, from, to), what);
            }
        }
        for (int partition = 0; partition < older.partitions().size(); partition++) {
            checkPrimary(older.assignment(partition), newer.assignment(partition));
        }
        assertTrue(goingOn(newer) <= Math.max(moving(older), settings.maxConcurrentMoves()), "too many moves at once");
    }

    private boolean isLegal(int partition, PartitionConfig from, PartitionConfig to) {
        if (!to.isJoint()) {
            return isEnd(partition, from, to.voters());
        }
        boolean kept = to.voters().equals(from.voters());
        boolean replaces = to.voters().size() == 1
                || to.joiningReplicas().size() <= 1
                        && to.voters().minus(to.nextVoters()).size() <= 1;
        boolean there = situation.up().containsAll(to.joiningReplicas());
        boolean quorum = isMajorityUp(to.voters()) && isMajorityUp(to.nextVoters());
        boolean needed = !from.isJoint()
                || !from.joiningReplicas().minus(situation.up()).isEmpty()
                || !isMajorityUp(from.nextVoters())
                || !active(from.joiningReplicas())
                || leavesTooFew(from);
        return kept
                && replaces
                && there
                && quorum
                && needed
                && active(to.joiningReplicas())
                && keepsEnough(partition, to);
    }

    private boolean isEnd(int partition, PartitionConfig from, WorkerSet voters) {
        boolean completed = voters.equals(from.nextVoters())
                && situation.isSynced(partition, from.epoch())
                && situation.up().containsAll(from.joiningReplicas())
                && isMajorityUp(voters)
                && (partition < 0 || keepsEnough(partition, from));
        boolean hopeless = from.joiningReplicas().intersects(situation.down())
                || !active(from.joiningReplicas())
                || leavesTooFew(from)
                || from.nextVoters().minus(situation.down()).size()
                        <= from.nextVoters().size() / 2;
        return from.isJoint() && (completed || voters.equals(from.voters()) && hopeless);
    }

    /**
     * Nobody who lives goes without another one coming, unless there are more than wanted. Who keeps the map goes so
     * only if it was drained or removed.
     */
    private boolean keepsEnough(int partition, PartitionConfig to) {
        if (to.nextVoters().size() >= to.voters().size()) {
            return true;
        }
        return partition < 0
                ? !active(to.voters().minus(to.nextVoters()))
                : live(to.nextVoters()) >= Math.min(live(to.voters()), settings.replicationFactor());
    }

    /** Whether a copy that was one too many is needed, since others have died. */
    private boolean leavesTooFew(PartitionConfig change) {
        return change.joiningReplicas().isEmpty()
                && change.nextVoters().minus(situation.down()).size() < settings.replicationFactor();
    }

    private void checkPrimary(ClusterMap.Assignment from, ClusterMap.Assignment to) {
        boolean taken = from.preferredLeader() != to.preferredLeader();
        boolean member = to.config().isReplica(from.preferredLeader());
        boolean onlyDown =
                active(WorkerSet.of(from.preferredLeader())) && !situation.up().contains(from.preferredLeader());
        boolean lost = situation.lost().contains(from.preferredLeader());
        assertTrue(!(taken && member && onlyDown && !lost), () -> "taken from a worker that comes back: " + from + to);
    }

    private boolean active(WorkerSet workers) {
        return workers.stream()
                .mapToObj(older::worker)
                .flatMap(Optional::stream)
                .allMatch(worker -> worker.state() == WorkerInfo.State.ACTIVE);
    }

    private boolean isMajorityUp(WorkerSet voters) {
        return live(voters) > voters.size() / 2;
    }

    private int live(WorkerSet workers) {
        return workers.size() - workers.minus(situation.up()).size();
    }

    /** Without those that wait for workers to come back. */
    private long goingOn(ClusterMap map) {
        PlannerInput outlook = new PlannerInput(map, situation, settings.replicationFactor());
        return map.partitions().stream()
                .map(ClusterMap.Assignment::config)
                .filter(config -> config.isJoint() && outlook.isAvailable(config))
                .count();
    }

    static long moving(ClusterMap map) {
        return map.partitions().stream().filter(each -> each.config().isJoint()).count();
    }
}
