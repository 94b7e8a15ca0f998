package io.trivet.http.backend;

import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.quota.QuotaStatus;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionHealth;
import io.trivet.core.topology.RoundTrips;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** This node's view of the cluster, based on the latest heartbeats. No method blocks. */
public interface ClusterInfo {
    /** Returns the newest known map. Empty until the cluster is bootstrapped and this node has joined it. */
    Optional<ClusterMap> map();

    /** Returns the number as text if the map does not have the worker. */
    default String nameOf(int worker) {
        return map().flatMap(map -> map.worker(worker)).map(WorkerInfo::name).orElseGet(() -> Integer.toString(worker));
    }

    default List<String> namesOf(WorkerSet workers) {
        return workers.stream().mapToObj(this::nameOf).toList();
    }

    NodeStatus self();

    /** Returns all known nodes, including this node and workers in the map that have not sent a heartbeat. */
    List<NodeStatus> nodes();

    /**
     * A worker counts as down once it has been silent or without its database for {@code DOWN_AFTER}. In a zone that
     * is cut off, the workers of all other zones count as down after {@code SUSPECT_AFTER}.
     */
    PartitionHealth partitionHealth(ClusterMap map);

    default WorkerSet downWorkers() {
        return map().map(map -> partitionHealth(map).down()).orElse(WorkerSet.empty());
    }

    /** Takes the numbers of under-replicated and unavailable partitions from {@code partitions}. */
    RebalanceProgress progress(PartitionHealth partitions);

    default RebalanceProgress progress() {
        return map().map(this::partitionHealth).map(this::progress).orElse(RebalanceProgress.DONE);
    }

    /** Returns the name of the active controller, if there is one. */
    Optional<String> activeController();

    /** Returns the worker that reports itself as the partition's leader. */
    OptionalInt leader(int partition);

    /** Returns all quotas with their use, which is about a second old. Any thread may call this. */
    default List<QuotaStatus> quotas() {
        return List.of();
    }

    default RoundTrips roundTrips() {
        return RoundTrips.NONE;
    }
}
