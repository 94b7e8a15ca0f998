package io.trivet.cluster.plan;

import io.trivet.cluster.Assignment;
import io.trivet.cluster.ClusterMap;
import io.trivet.cluster.MapChange;
import io.trivet.cluster.PartitionConfig;
import io.trivet.cluster.Quorum;
import io.trivet.cluster.Worker;
import io.trivet.cluster.WorkerSet;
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
final class Recovery {

    private static final int MAP_VOTERS = 3;

    private final ClusterMap map;
    private final WorkerSet lost;
    private final WorkerSet gone;
    private final WorkerSet up;
    private final List<Integer> takers;
    private final MapChange change;
    private boolean recovered;
    private boolean changed;

    Recovery(ClusterMap map, Situation situation, WorkerSet lost) {
        this.map = map;
        this.lost = lost;
        this.gone = lost.union(map.removed()).minus(situation.up());
        this.up = situation.up();
        List<Integer> active = upAnd(Worker.State.ACTIVE);
        this.takers = active.isEmpty() ? upAnd(Worker.State.DRAINING) : active;
        this.change = map.next();
    }

    private List<Integer> upAnd(Worker.State state) {
        return map.workers().stream()
                .filter(worker -> worker.state() == state)
                .map(Worker::number)
                .filter(worker -> up.contains(worker) && !lost.contains(worker))
                .toList();
    }

    ClusterMap run() {
        for (int partition = 0; partition < map.partitions().size(); partition++) {
            recover(partition);
        }
        recoverElectors(map.electors());
        lost.stream().mapToObj(map::worker).flatMap(Optional::stream).forEach(this::remove);
        if (recovered) {
            change.recovered();
        }
        return recovered || changed ? change.build() : map;
    }

    private void recover(int partition) {
        Assignment assignment = map.assignment(partition);
        next(assignment.config(), partition, map.replicas()).ifPresent(next -> {
            WorkerSet voters = next.voters();
            int primary = voters.contains(assignment.primary()) ? assignment.primary() : voters.get(0);
            change.partition(partition, next, primary);
            recovered = true;
        });
    }

    /** If only those to come are gone, nobody but the present ones can break their own change off; nothing is lost. */
    private void recoverElectors(PartitionConfig electors) {
        if (electors.isJoint() && hasQuorum(electors.voters()) && !hasQuorum(electors.next())) {
            change.electors(electors.abort());
            changed = true;
            return;
        }
        // Others may be found only where everybody is: where some are cut off, they might be given the same order.
        if (!gone.containsAll(electors.members()) || isEverybodyUp()) {
            next(electors, 0, MAP_VOTERS).ifPresent(next -> {
                change.electors(next);
                recovered = true;
            });
        }
    }

    private boolean isEverybodyUp() {
        return map.workers().stream()
                .map(Worker::number)
                .filter(worker -> !gone.contains(worker) && !map.removed().contains(worker))
                .allMatch(up::contains);
    }

    private Optional<PartitionConfig> next(PartitionConfig config, int partition, int copies) {
        return gone.containsAll(config.members())
                ? others(partition, copies).map(config::anew)
                : survivors(config).map(config::recover);
    }

    /** Whoever is up takes its turn: the planner has better places for them later. */
    private Optional<WorkerSet> others(int partition, int copies) {
        int[] others = IntStream.range(0, Math.min(copies, takers.size()))
                .map(i -> takers.get((partition + i) % takers.size()))
                .toArray();
        return Optional.of(WorkerSet.of(others)).filter(some -> !some.isEmpty());
    }

    private boolean hasQuorum(WorkerSet voters) {
        return new Quorum.Majority(voters).won(voters.minus(gone));
    }

    private void remove(Worker worker) {
        if (worker.state() != Worker.State.REMOVED) {
            change.worker(worker.withState(Worker.State.REMOVED));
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
        WorkerSet survivors = voters.isEmpty() ? config.next().minus(gone) : voters;
        return Optional.of(survivors).filter(all -> !all.isEmpty() && up.containsAll(all));
    }
}
