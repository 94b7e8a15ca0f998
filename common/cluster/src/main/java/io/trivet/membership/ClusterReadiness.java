package io.trivet.membership;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides whether this node reaches enough of the cluster to report itself as ready. */
final class ClusterReadiness {
    private ClusterReadiness() {}

    static Optional<String> notReadyReason(
            boolean joined, Optional<ClusterMap> newestMap, NodeList nodeList, int self) {
        if (!joined) {
            return Optional.of("this node is joining the cluster");
        }
        return newestMap
                .map(map -> missingQuorumReason(nodeList, map, self))
                .orElse(Optional.of("this node has no cluster map yet"));
    }

    /**
     * Returns a reason if no partition has a quorum of reachable workers. Missing heartbeats show within two seconds
     * that this node is cut off. Hazelcast needs several seconds more.
     *
     * @param self this worker's number, or a negative number if this node has none
     */
    static Optional<String> missingQuorumReason(NodeList nodeList, ClusterMap map, int self) {
        WorkerSet reachable = WorkerSet.of(map.workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED)
                .mapToInt(WorkerInfo::number)
                .filter(number -> number == self || nodeList.liveWorker(number).isPresent())
                .toArray());
        boolean anyQuorum = map.partitions().stream()
                .anyMatch(assignment -> Quorum.of(assignment.config()).isReachedBy(reachable));
        if (anyQuorum) {
            return Optional.empty();
        }
        String missing = map.workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED && !reachable.contains(worker.number()))
                .map(WorkerInfo::name)
                .collect(Collectors.joining(", "));
        return Optional.of("only %d of the workers can be reached, too few to serve any key; waiting for %s"
                .formatted(reachable.size(), missing));
    }
}
