package io.trivet.controller.role;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes the difference between two cluster maps for the log. */
final class MapChangeLog {
    private final List<String> changes = new ArrayList<>();

    private MapChangeLog(ClusterMap before, ClusterMap after) {
        after.workers().forEach(worker -> compareWorker(before.worker(worker.number()), worker));
        if (before.clusterVersion() != after.clusterVersion()) {
            changes.add("upgrade finalized at cluster version " + after.clusterVersion());
        }
        if (before.replicationFactor() != after.replicationFactor()) {
            changes.add("replicas per partition set to " + after.replicationFactor());
        }
        if (!before.policy().leaderZones().equals(after.policy().leaderZones())) {
            changes.add("leader zones set to " + after.policy().leaderZones());
        }
        if (!before.mapVoters().equals(after.mapVoters())) {
            changes.add("map voters set to " + after.mapVoters());
        }
        if (!before.users().equals(after.users())) {
            changes.add("users changed");
        }
        comparePartitions(before, after);
    }

    static String describe(ClusterMap before, ClusterMap after) {
        List<String> changes = new MapChangeLog(before, after).changes;
        return changes.isEmpty() ? "no visible change" : String.join(", ", changes);
    }

    private void compareWorker(Optional<WorkerInfo> before, WorkerInfo after) {
        if (before.isEmpty()) {
            changes.add(after.name() + " added as worker " + after.number());
        } else if (before.get().state() != after.state()) {
            changes.add(after.name()
                    + switch (after.state()) {
                        case ACTIVE -> " is active again";
                        case DRAINING -> " is draining";
                        case REMOVED -> " is removed";
                    });
        } else if (!before.get().equals(after)) {
            changes.add(after.name() + " restarted");
        }
    }

    private void comparePartitions(ClusterMap before, ClusterMap after) {
        TreeMap<String, Integer> counts = new TreeMap<>();
        for (int partition = 0; partition < after.partitions().size(); partition++) {
            boolean sameConfig = before.config(partition).equals(after.config(partition));
            int former = before.assignment(partition).preferredLeader();
            if (!sameConfig) {
                counts.merge(describeMove(before.config(partition), after.config(partition)), 1, Integer::sum);
            } else if (former != after.assignment(partition).preferredLeader()) {
                counts.merge("changed the preferred leader", 1, Integer::sum);
            }
        }
        if (!counts.isEmpty()) {
            changes.add(counts.entrySet().stream()
                    .map(count -> count.getValue() + " " + count.getKey())
                    .collect(Collectors.joining(", ", "partitions: ", "")));
        }
    }

    private static String describeMove(PartitionConfig before, PartitionConfig after) {
        if (after.isJoint()) {
            return before.isJoint() ? "changed the move's target" : "started moving";
        }
        if (after.voters().equals(before.nextVoters())) {
            return "finished moving";
        }
        if (after.voters().equals(before.voters())) {
            return "cancelled the move";
        }
        return before.replicas().intersects(after.voters()) ? "recovered from survivors" : "recreated empty";
    }
}
