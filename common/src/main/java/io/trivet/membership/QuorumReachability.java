package io.trivet.membership;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.Optional;

/**
 * How much of the cluster this process hears. One that is cut off notices it within two seconds by the heartbeats that
 * do not come; Hazelcast takes several more, and until then the process looks to itself as if all were well.
 */
final class QuorumReachability {
    private final NodeList roster;

    QuorumReachability(NodeList roster) {
        this.roster = roster;
    }

    /** @param self the number of this worker; any other number if it is none */
    Optional<String> trouble(ClusterMap map, int self) {
        WorkerSet heard = WorkerSet.of(map.workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED)
                .mapToInt(WorkerInfo::number)
                .filter(number -> number == self || roster.liveWorker(number).isPresent())
                .toArray());
        boolean servesAny = map.partitions().stream()
                .anyMatch(assignment -> Quorum.of(assignment.config()).isReachedBy(heard));
        return servesAny
                ? Optional.empty()
                : Optional.of(
                        "of the workers only %d are within reach: too few to serve any key".formatted(heard.size()));
    }
}
