package io.trivet.controller;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What is new in a map, in words for the log. */
final class MapChangeLog {
    private final List<String> changes = new ArrayList<>();

    private MapChangeLog(ClusterMap before, ClusterMap after) {
        after.workers().forEach(worker -> compareWorker(before.worker(worker.number()), worker));
        if (before.replicationFactor() != after.replicationFactor()) {
            changes.add("each partition is to be on " + after.replicationFactor() + " workers");
        }
        if (!before.mapVoters().equals(after.mapVoters())) {
            changes.add("the map's own electors are " + after.mapVoters());
        }
        comparePartitions(before, after);
    }

    static String describe(ClusterMap before, ClusterMap after) {
        List<String> changes = new MapChangeLog(before, after).changes;
        return changes.isEmpty() ? "nothing that shows" : String.join(", ", changes);
    }

    private void compareWorker(Optional<WorkerInfo> before, WorkerInfo after) {
        if (before.isEmpty()) {
            changes.add(after.name() + " is worker " + after.number());
        } else if (before.get().state() != after.state()) {
            changes.add(after.name()
                    + switch (after.state()) {
                        case ACTIVE -> " takes partitions again";
                        case DRAINING -> " is drained";
                        case REMOVED -> " is removed";
                    });
        } else if (!before.get().equals(after)) {
            changes.add(after.name() + " was started anew");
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
                counts.merge("get another primary", 1, Integer::sum);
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
            return before.isJoint() ? "go elsewhere instead" : "begin to move";
        }
        if (after.voters().equals(before.nextVoters())) {
            return "have moved";
        }
        if (after.voters().equals(before.voters())) {
            return "stay where they were";
        }
        return before.replicas().intersects(after.voters()) ? "go on with their survivors" : "begin anew, empty";
    }
}
