package io.trivet.core.routing;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;

/** The way from a gateway to the workers. */
public interface WorkerClient {
    /**
     * Sends once, and is delivered at most once. A future that fails, never completes or completes minutes later leaves
     * open whether the send was taken, unless it fails with {@link NeverSentException}.
     *
     * @param request its deadline is on this gateway's own clock: the transport carries it as the time that is left
     */
    Future<OperationResponse> send(int worker, OperationRequest request);

    /** Reports a worker that has not answered in time. The transport may then look for another route to it. */
    default void onTimeout(int worker) {}

    /** The newest map that anybody at hand knows of. */
    Future<ClusterMap> fetchNewestMap();

    /** A send never left this process, for certain: nobody can take it. Anything less certain must be another exception. */
    final class NeverSentException extends RuntimeException {
        private final boolean queueFull;

        public NeverSentException(String message) {
            this(message, false);
        }

        /** @param queueFull its worker answers, but has not answered enough of what was sent there before */
        public NeverSentException(String message, boolean queueFull) {
            super(message, null, false, false);
            this.queueFull = queueFull;
        }

        boolean isQueueFull() {
            return queueFull;
        }
    }
}
