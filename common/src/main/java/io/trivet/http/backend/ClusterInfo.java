package io.trivet.http.backend;

import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.ClusterMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** What this process knows of the cluster. Answers at once, from what was heard last. */
public interface ClusterInfo {
    /** The newest map seen; empty before the first, and while this node has not found the cluster yet. */
    Optional<ClusterMap> map();

    NodeStatus self();

    /** All nodes heard of, this one included, and the map's workers that were never heard of. */
    List<NodeStatus> nodes();

    /** How far the cluster is from what is planned for it. */
    RebalanceProgress progress();

    /** The controller whose turn it is to keep the map, by name; nothing while none is heard. */
    Optional<String> activeController();

    /** Who is said to lead a partition. */
    OptionalInt leader(int partition);
}
