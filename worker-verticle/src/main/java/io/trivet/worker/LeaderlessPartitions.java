package io.trivet.worker;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.NodeList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds partitions that nobody leads, which this worker should take. Requests alone would see to it, but a partition
 * that nobody asks for has to be led, too: to be listed, repaired, and rid of what has expired. Heartbeats may be wrong
 * or late; taking a partition over from a leader that was not heard of does no harm but an interruption. That is not to
 * happen whenever this process was cut off or frozen: so a vacancy counts only while a quorum is heard.
 */
final class LeaderlessPartitions {
    /** A vacancy has to be seen for so long: a new leader's first heartbeat may be under way. */
    private static final long GRACE_MILLIS = 1_500;
    /** Whoever is to take it gets so long, then the next: one whose rows of it cannot be trusted never will. */
    private static final long TURN_MILLIS = 30_000;
    /** Partitions taken at a time, so that a worker that is alone at first does not take all in one go. */
    private static final int MAX_PER_ROUND = 32;

    private final NodeList nodes;
    private final Map<Integer, Long> leaderlessSince = new HashMap<>();

    LeaderlessPartitions(NodeList nodes) {
        this.nodes = nodes;
    }

    /** @param led by this worker itself */
    List<Integer> dueFor(int self, ClusterMap map, Set<Integer> led, long now) {
        Set<Integer> withLeader = new HashSet<>(led);
        nodes.liveNodes()
                .forEach(node -> withLeader.addAll(
                        node.heartbeat().partitions().leaderBallots().keySet()));

        List<Integer> due = new ArrayList<>();
        for (int partition = 0; partition < map.partitions().size() && due.size() < MAX_PER_ROUND; partition++) {
            PartitionConfig config = map.config(partition);
            boolean leaderless =
                    !withLeader.contains(partition) && config.isReplica(self) && isQuorumReachable(config, self);
            if (!leaderless) {
                leaderlessSince.remove(partition);
            } else if (leaderlessMillis(partition, now)
                    >= GRACE_MILLIS + TURN_MILLIS * candidatesBefore(map.assignment(partition), self)) {
                due.add(partition);
            }
        }
        return due;
    }

    private long leaderlessMillis(int partition, long now) {
        return now - leaderlessSince.computeIfAbsent(partition, first -> now);
    }

    private boolean isQuorumReachable(PartitionConfig config, int self) {
        int[] reachable = config.replicas().stream()
                .filter(worker -> worker == self || nodes.liveWorker(worker).isPresent())
                .toArray();
        return Quorum.of(config).isReachedBy(WorkerSet.of(reachable));
    }

    /** How many can lead it and come before this worker: the primary is first, then the voters in their order. */
    private long candidatesBefore(ClusterMap.Assignment assignment, int self) {
        return IntStream.concat(IntStream.of(assignment.preferredLeader()), assignment.config().voters().stream())
                .distinct()
                .takeWhile(worker -> worker != self)
                .filter(nodes::canLead)
                .count();
    }
}
