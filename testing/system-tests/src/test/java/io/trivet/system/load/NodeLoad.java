package io.trivet.system.load;

import io.trivet.system.cluster.NodeUnderTest;

/** Clients that each use only one node. */
public interface NodeLoad {
    void start(NodeUnderTest node);

    /** Waits for the requests that are in flight at this node. */
    void stop(NodeUnderTest node);

    /** Waits until every client has completed requests that started after this call. */
    void awaitServed();
}
