package io.trivet.gateway;

import io.trivet.cluster.ClusterMap;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.vertx.core.Future;

/** The way from a gateway to the workers. */
public interface Workers {
    /**
     * Sends once, and is delivered at most once. A future that fails, never completes or completes minutes later leaves
     * open whether the send was taken, unless it fails with {@link NeverSent}.
     *
     * @param send its deadline is on this gateway's own clock: the transport carries it as the time that is left
     */
    Future<OperationResponse> perform(int worker, OperationRequest send);

    /** Reports a worker that has not answered in time. The transport may then look for another route to it. */
    default void unanswered(int worker) {}

    /** The newest map that anybody at hand knows of. */
    Future<ClusterMap> newestMap();
}
