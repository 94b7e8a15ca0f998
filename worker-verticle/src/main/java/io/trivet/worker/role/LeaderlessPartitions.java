package io.trivet.worker.role;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.NodeList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds partitions without a leader that this worker should lead.
 *
 * <p>A client request also triggers an election, but idle partitions need a leader too: for listing, repair and expiry.
 * Late heartbeats can make this worker replace a live leader, which is safe but delays requests. A worker that was
 * isolated or frozen would always do so. A partition therefore counts as leaderless only while a quorum of its replicas
 * is reachable.
 */
final class LeaderlessPartitions {
    /** Allows the first heartbeat of a new leader to arrive. */
    private static final long GRACE_MILLIS = 1_500;
    /** Each candidate gets this long before the next tries. A candidate with conflicting rows never succeeds. */
    private static final long TURN_MILLIS = 30_000;
    /** Keeps the first worker that is up from taking all partitions at once. */
    private static final int MAX_PER_ROUND = 32;

    private final NodeList nodes;
    private final Map<Integer, Long> leaderlessSince = new HashMap<>();

    LeaderlessPartitions(NodeList nodes) {
        this.nodes = nodes;
    }

    /**
     * @param led the partitions that this worker already leads
     */
    List<Integer> dueFor(int self, ClusterMap map, Set<Integer> led, long now) {
        Set<Integer> withLeader = new HashSet<>(led);
        // A slow worker may be too slow to hand over its partitions.
        nodes.liveNodes().stream()
                .filter(node -> nodes.isSlow(self)
                        || node.heartbeat().node().number().stream().noneMatch(nodes::isSlow))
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
                    >= GRACE_MILLIS + TURN_MILLIS * candidatesBefore(map, partition, self)) {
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

    private long candidatesBefore(ClusterMap map, int partition, int self) {
        return map.leaderCandidates(partition)
                .boxed()
                .sorted(Comparator.comparing(nodes::isSlow).thenComparing(nodes::isCatchingUp))
                .takeWhile(worker -> worker != self)
                .filter(nodes::canLead)
                .count();
    }
}
