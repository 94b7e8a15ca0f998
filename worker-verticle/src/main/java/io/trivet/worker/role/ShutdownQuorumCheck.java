package io.trivet.worker.role;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerInfo.State;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.NodeList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks whether a partition or the cluster map would lose its quorum if this worker stopped. */
record ShutdownQuorumCheck(NodeList nodes) {
    WorkerSet healthyOthers(int self, ClusterMap map) {
        return WorkerSet.of(others(self, map).filter(nodes::canLead).toArray());
    }

    /**
     * Returns the previously healthy workers that count as staying, once all leaving workers have announced themselves.
     * If several leave together, higher numbers go first. Lower numbers count as staying, because their own check keeps
     * them running if they are needed.
     */
    WorkerSet staying(int self, WorkerSet healthy) {
        return WorkerSet.of(healthy.stream()
                .filter(other -> nodes.canLead(other) || other < self && nodes.isLeaving(other))
                .toArray());
    }

    /** Returns the reason why this worker must stay, if there is one. */
    Optional<String> objectionToLeaving(int self, ClusterMap map, WorkerSet others) {
        return lossOfQuorum(self, map, others)
                .or(() -> objectionForExhaustedDisk(self, map, others))
                .or(() -> objectionDuringCatchUp(self, map, others));
    }

    /** If all other workers are leaving or have left, the whole cluster is shutting down and no worker waits. */
    Optional<String> lossOfQuorum(int self, ClusterMap map, WorkerSet others) {
        if (others(self, map).allMatch(nodes::isLeaving)) {
            return Optional.empty();
        }
        long partitions = map.partitions().stream()
                .filter(assignment -> isNeeded(self, assignment.config(), others))
                .count();
        boolean neededForMap = isNeeded(self, map.mapVoters(), others);
        return partitions == 0 && !neededForMap ? Optional.empty() : Optional.of(describe(partitions, neededForMap));
    }

    /** Exhausted workers never wait for each other. Otherwise none could restart with a larger disk. */
    private Optional<String> objectionForExhaustedDisk(int self, ClusterMap map, WorkerSet others) {
        WorkerSet exhausted = nodes.exhaustedWorkers(map);
        return lossOfQuorum(self, map, exhausted.contains(self) ? others : others.minus(exhausted))
                .map(loss -> "Without this worker, writes would need a worker whose disk is exhausted. This worker"
                        + " keeps running. First make room on the exhausted disks, which 'trivet status' names.");
    }

    /** A quorum with a worker that is catching up serves keys, but no lists until it has caught up. */
    private Optional<String> objectionDuringCatchUp(int self, ClusterMap map, WorkerSet others) {
        WorkerSet upToDate = WorkerSet.of(
                others.stream().filter(other -> !nodes.isCatchingUp(other)).toArray());
        return lossOfQuorum(self, map, upToDate)
                .map(loss -> "Another worker is still catching up on missed writes, and lists would wait for it."
                        + " This worker keeps running. Retry when 'trivet status' shows HEALTHY.");
    }

    private static IntStream others(int self, ClusterMap map) {
        return map.workers().stream()
                .filter(worker -> worker.state() != State.REMOVED)
                .mapToInt(worker -> worker.number())
                .filter(number -> number != self);
    }

    private static boolean isNeeded(int self, PartitionConfig config, WorkerSet others) {
        return config.isReplica(self) && !Quorum.of(config).isReachedBy(others);
    }

    private static String describe(long partitions, boolean neededForMap) {
        List<String> effects = new ArrayList<>();
        if (partitions > 0) {
            effects.add(partitions + (partitions == 1 ? " partition" : " partitions") + " would not be served");
        }
        if (neededForMap) {
            effects.add("the cluster map could not be changed");
        }
        return "Without this worker " + String.join(", and ", effects)
                + ": too few other replicas are healthy. The worker keeps running. Retry when they are back.";
    }
}
