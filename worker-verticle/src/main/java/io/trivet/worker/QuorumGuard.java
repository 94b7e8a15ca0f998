package io.trivet.worker;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerInfo.State;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.NodeList;
import java.util.Optional;
import java.util.stream.IntStream;

/** Whether a worker may be missed for a while, as it has heard of the others: what it holds needs a quorum of them. */
final class QuorumGuard {
    private final NodeList nodes;

    QuorumGuard(NodeList nodes) {
        this.nodes = nodes;
    }

    /** Those that could do without this worker. */
    WorkerSet healthyOthers(int self, ClusterMap map) {
        return WorkerSet.of(others(self, map).filter(nodes::canLead).toArray());
    }

    /**
     * Those of them that are there once everybody who leaves has said so. Of several who do at the same time the higher
     * numbers go first: the lower ones count as staying, since they find themselves needed if any of them is.
     */
    WorkerSet staying(int self, WorkerSet healthy) {
        return WorkerSet.of(healthy.stream()
                .filter(other -> nodes.canLead(other) || other < self && nodes.isLeaving(other))
                .toArray());
    }

    /**
     * What would not be served without this worker, if anything; what it does not hold is none of its business. When
     * all others leave or have left, the whole cluster is being ended, and nobody waits for another.
     */
    Optional<String> objectionToLeaving(int self, ClusterMap map, WorkerSet others) {
        if (others(self, map).allMatch(nodes::isLeaving)) {
            return Optional.empty();
        }
        long partitions = map.partitions().stream()
                .filter(assignment -> isNeeded(self, assignment.config(), others))
                .count();
        boolean neededForMap = isNeeded(self, map.mapVoters(), others);
        return partitions == 0 && !neededForMap ? Optional.empty() : Optional.of(describe(partitions, neededForMap));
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
        String map = neededForMap ? "the cluster's map could not be changed" : "";
        String served = partitions > 0 ? partitions + " partitions would not be served" : "";
        String both = map.isEmpty() || served.isEmpty() ? "" : ", and ";
        return "Without this worker " + served + both + map
                + ": too few of the others that hold them are well. It goes on until there are enough.";
    }
}
