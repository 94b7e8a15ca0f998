package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapBuilder;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Carries out {@link AdminCommand.Recover}: restarts each partition that has permanently lost its quorum from its
 * surviving replicas.
 *
 * <p>Writes that no survivor has are lost, and the map records the recovery. A partition without survivors restarts
 * empty on other workers, because keeping it unavailable would not bring its keys back. Partitions that still have a
 * quorum are left to the {@link Planner}.
 */
final class QuorumRecovery {

    private static final int MAP_VOTER_COUNT = 3;

    private final ClusterMap map;
    private final WorkerSet lost;
    /** The workers that will never return: declared lost now or removed earlier, and not up. */
    private final WorkerSet gone;

    private final WorkerSet up;
    private final List<Integer> recipients;
    private final ClusterMapBuilder builder;
    private boolean recovered;
    private boolean changed;

    QuorumRecovery(ClusterMap map, ClusterHealth health, WorkerSet lost) {
        this.map = map;
        this.lost = lost;
        this.gone = lost.union(map.removedWorkers()).minus(health.up());
        this.up = health.up();
        List<Integer> active = upWorkersIn(WorkerInfo.State.ACTIVE);
        this.recipients = active.isEmpty() ? upWorkersIn(WorkerInfo.State.DRAINING) : active;
        this.builder = map.nextVersion();
    }

    private List<Integer> upWorkersIn(WorkerInfo.State state) {
        return map.workers().stream()
                .filter(worker -> worker.state() == state)
                .map(WorkerInfo::number)
                .filter(worker -> up.contains(worker) && !lost.contains(worker))
                .toList();
    }

    ClusterMap run() {
        for (int partition = 0; partition < map.partitions().size(); partition++) {
            recover(partition);
        }
        recoverMapVoters(map.mapVoters());
        lost.stream().mapToObj(map::worker).flatMap(Optional::stream).forEach(this::remove);
        if (recovered) {
            builder.markRecovered();
        }
        return recovered || changed ? builder.build() : map;
    }

    private void recover(int partition) {
        ClusterMap.Assignment assignment = map.assignment(partition);
        recoveredConfig(assignment.config(), partition, map.replicationFactor()).ifPresent(next -> {
            WorkerSet voters = next.voters();
            int preferredLeader =
                    voters.contains(assignment.preferredLeader()) ? assignment.preferredLeader() : voters.get(0);
            builder.partition(partition, next, preferredLeader);
            recovered = true;
        });
    }

    /**
     * If only the next map voters lack a quorum, this aborts their change, which loses nothing. The planner cannot do
     * that, because choosing its map would need the missing quorum.
     */
    private void recoverMapVoters(PartitionConfig config) {
        if (config.isJoint() && hasQuorum(config.voters()) && !hasQuorum(config.nextVoters())) {
            builder.mapVoters(config.abortChange());
            changed = true;
            return;
        }
        // Entirely new map voters require all remaining workers to be up. Otherwise both sides of a network partition
        // could receive this command and pick different voters.
        if (!gone.containsAll(config.replicas()) || allRemainingWorkersUp()) {
            recoveredConfig(config, 0, MAP_VOTER_COUNT).ifPresent(next -> {
                builder.mapVoters(next);
                recovered = true;
            });
        }
    }

    private boolean allRemainingWorkersUp() {
        return map.workers().stream()
                .map(WorkerInfo::number)
                .filter(worker ->
                        !gone.contains(worker) && !map.removedWorkers().contains(worker))
                .allMatch(up::contains);
    }

    private Optional<PartitionConfig> recoveredConfig(PartitionConfig config, int partition, int replicas) {
        return gone.containsAll(config.replicas())
                ? pickRecipients(partition, replicas).map(config::recreateOn)
                : survivors(config).map(config::recoverFrom);
    }

    /** Picks workers round-robin. The planner finds better places later. */
    private Optional<WorkerSet> pickRecipients(int partition, int replicas) {
        int[] picked = IntStream.range(0, Math.min(replicas, recipients.size()))
                .map(i -> recipients.get((partition + i) % recipients.size()))
                .toArray();
        return Optional.of(WorkerSet.of(picked)).filter(some -> !some.isEmpty());
    }

    private boolean hasQuorum(WorkerSet voters) {
        return new Quorum.Majority(voters).isReachedBy(voters.minus(gone));
    }

    private void remove(WorkerInfo worker) {
        if (worker.state() != WorkerInfo.State.REMOVED) {
            builder.worker(worker.withState(WorkerInfo.State.REMOVED));
            changed = true;
        }
    }

    /**
     * Returns the replicas to continue with, or empty to leave the partition unchanged.
     *
     * <p>A partition whose voters keep a majority needs no recovery: the planner aborts a stuck change without loss.
     * Recovery waits until all survivors are up, because each may have writes that the others lack. Joining replicas
     * may be incomplete, so they count only if no voter is left.
     */
    private Optional<WorkerSet> survivors(PartitionConfig config) {
        WorkerSet voters = config.voters().minus(gone);
        if (hasQuorum(config.voters())) {
            return Optional.empty();
        }
        WorkerSet survivors = voters.isEmpty() ? config.nextVoters().minus(gone) : voters;
        return Optional.of(survivors).filter(all -> !all.isEmpty() && up.containsAll(all));
    }
}
