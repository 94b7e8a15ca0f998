package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.Optional;

/** Checks the invariants between a cluster map and the planner's next map. */
final class MapTransitionChecker {

    private final ClusterMap older;
    private final ClusterMap newer;
    private final ClusterHealth health;
    private final Planner.Settings settings;

    MapTransitionChecker(ClusterMap older, ClusterMap newer, ClusterHealth health, Planner.Settings settings) {
        this.older = older;
        this.newer = newer;
        this.health = health;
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
                String description = "partition " + partition + ": " + from + " to " + to + " in " + health;
                assertEquals(from.epoch() + 1, to.epoch(), description);
                assertTrue(isLegal(partition, from, to), description);
            }
        }
        for (int partition = 0; partition < older.partitions().size(); partition++) {
            checkPreferredLeader(older.assignment(partition), newer.assignment(partition));
        }
        assertTrue(
                movingWithQuorum(newer) <= Math.max(moving(older), settings.maxConcurrentMoves()),
                "too many moves at once");
    }

    private boolean isLegal(int partition, PartitionConfig from, PartitionConfig to) {
        if (!to.isJoint()) {
            return isEnd(partition, from, to.voters());
        }
        boolean kept = to.voters().equals(from.voters());
        boolean replaces = to.voters().size() == 1
                || to.joiningReplicas().size() <= 1
                        && to.voters().minus(to.nextVoters()).size() <= 1;
        boolean joiningUp = health.up().containsAll(to.joiningReplicas());
        boolean quorum = isMajorityUp(to.voters()) && isMajorityUp(to.nextVoters());
        boolean needed = !from.isJoint()
                || !from.joiningReplicas().minus(health.up()).isEmpty()
                || !isMajorityUp(from.nextVoters())
                || !active(from.joiningReplicas())
                || leavesTooFew(from);
        return kept
                && replaces
                && joiningUp
                && quorum
                && needed
                && active(to.joiningReplicas())
                && keepsEnough(partition, to);
    }

    private boolean isEnd(int partition, PartitionConfig from, WorkerSet voters) {
        boolean completed = voters.equals(from.nextVoters())
                && health.isSynced(partition, from.epoch())
                && health.up().containsAll(from.joiningReplicas())
                && isMajorityUp(voters)
                && (partition < 0 || keepsEnough(partition, from));
        boolean stuck = from.joiningReplicas().intersects(health.down())
                || !active(from.joiningReplicas())
                || leavesTooFew(from)
                || from.nextVoters().minus(health.down()).size()
                        <= from.nextVoters().size() / 2;
        return from.isJoint() && (completed || voters.equals(from.voters()) && stuck);
    }

    /**
     * A live replica may leave without a replacement only if it is surplus. A map voter may do so only if it is
     * draining or removed.
     */
    private boolean keepsEnough(int partition, PartitionConfig to) {
        if (to.nextVoters().size() >= to.voters().size()) {
            return true;
        }
        return partition < 0
                ? !active(to.voters().minus(to.nextVoters()))
                : live(to.nextVoters())
                        >= Math.min(live(to.voters()), settings.policy().replicationFactor());
    }

    /** Whether a formerly surplus replica is needed because others have failed. */
    private boolean leavesTooFew(PartitionConfig change) {
        return change.joiningReplicas().isEmpty()
                && change.nextVoters().minus(health.down()).size()
                        < settings.policy().replicationFactor();
    }

    private void checkPreferredLeader(ClusterMap.Assignment from, ClusterMap.Assignment to) {
        boolean taken = from.preferredLeader() != to.preferredLeader();
        boolean stillReplica = to.config().isReplica(from.preferredLeader());
        boolean onlyDown =
                active(WorkerSet.of(from.preferredLeader())) && !health.up().contains(from.preferredLeader());
        boolean lost = health.lost().contains(from.preferredLeader());
        assertTrue(
                !(taken && stillReplica && onlyDown && !lost),
                () -> "replaced a preferred leader that is only down: " + from + to);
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
        return workers.size() - workers.minus(health.up()).size();
    }

    /** Counts the replica changes that have a quorum. */
    private long movingWithQuorum(ClusterMap map) {
        PlannerInput input = new PlannerInput(map, health, settings.policy());
        return map.partitions().stream()
                .map(ClusterMap.Assignment::config)
                .filter(config -> config.isJoint() && input.isAvailable(config))
                .count();
    }

    static long moving(ClusterMap map) {
        return map.partitions().stream().filter(each -> each.config().isJoint()).count();
    }
}
