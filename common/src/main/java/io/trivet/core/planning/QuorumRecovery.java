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
 * A new epoch from the survivors, wherever a quorum is gone for good. What no survivor has is given up, and the map
 * says so from then on. Where nobody survives others begin anew, with nothing: the operator was told that these keys
 * are given up, and to refuse them for ever would bring none of them back.
 *
 * <p>Partitions that still have a quorum stay as they are; the planner repairs them.
 */
final class QuorumRecovery {

    private static final int MAP_VOTER_COUNT = 3;

    private final ClusterMap map;
    private final WorkerSet lost;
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

    /** If only those to come are gone, nobody but the present ones can break their own change off; nothing is lost. */
    private void recoverMapVoters(PartitionConfig config) {
        if (config.isJoint() && hasQuorum(config.voters()) && !hasQuorum(config.nextVoters())) {
            builder.mapVoters(config.abortChange());
            changed = true;
            return;
        }
        // Others may be found only where everybody is: where some are cut off, they might be given the same order.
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

    /** Whoever is up takes its turn: the planner has better places for them later. */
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
     * Whom to go on with: all that are not gone. Nobody if there is none, or if one of them is silent, since it may
     * have what no other has: its turn comes when it is up. Nobody either if a majority of the voters is
     * not gone: a change of which only the voters to come are gone is broken off by the planner, and nothing is lost by
     * that. A joiner may be half filled, so it counts only where no voter is left at all.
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
