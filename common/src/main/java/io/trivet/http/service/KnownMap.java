package io.trivet.http.service;

import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;

/** The map, for calls that make no sense without one. */
public final class KnownMap {
    private KnownMap() {}

    public static ClusterMap of(ClusterInfo cluster) {
        return cluster.map().orElseThrow(KnownMap::missing);
    }

    /** Said at once: a node that has just started would let its clients wait for what another could do. */
    public static ProblemException missing() {
        return new ProblemException(
                ProblemType.UNAVAILABLE,
                "This node has just started and has not found the cluster yet, so nothing was done. Ask again in a"
                        + " moment, or ask another node.");
    }
}
