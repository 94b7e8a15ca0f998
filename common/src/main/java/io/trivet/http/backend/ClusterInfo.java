package io.trivet.http.backend;

import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.ClusterMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** This node's view of the cluster, based on the latest heartbeats. No method blocks. */
public interface ClusterInfo {
    /** Returns the newest known map. Empty until the cluster is bootstrapped and this node has joined it. */
    Optional<ClusterMap> map();

    NodeStatus self();

    /** Returns all known nodes, including this node and workers in the map that have not sent a heartbeat. */
    List<NodeStatus> nodes();

    RebalanceProgress progress();

    /** Returns the name of the active controller, if there is one. */
    Optional<String> activeController();

    /** Returns the worker that reports itself as the partition's leader. */
    OptionalInt leader(int partition);
}
