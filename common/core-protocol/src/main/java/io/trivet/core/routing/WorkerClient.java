package io.trivet.core.routing;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.Optional;

/** Sends a gateway's requests to the workers. */
public interface WorkerClient {
    /**
     * Sends one attempt, which is delivered at most once. The future may complete very late or never. Only {@link
     * NeverSentException} proves that the worker did not receive the attempt.
     *
     * @param request has a deadline on this gateway's clock, which the transport sends as the remaining time
     */
    Future<OperationResponse> send(int worker, OperationRequest request);

    /** Reports a worker that has not answered in time. The transport may then look for another route to it. */
    default void onTimeout(int worker) {}

    /** Whether too many of the partition's replicas are known to be down. If there is any doubt, returns false. */
    default boolean isUnavailable(ClusterMap map, int partition) {
        return false;
    }

    default WorkerHealth health() {
        return WorkerHealth.ALL_HEALTHY;
    }

    default LimitRegistry limits() {
        return LimitRegistry.unread();
    }

    /** Fetches the newest cluster map that is available to this node. */
    Future<ClusterMap> fetchNewestMap();

    /** The request certainly never left this node. If there is any doubt, use another exception. */
    final class NeverSentException extends RuntimeException {
        private final transient Optional<LimitName> limit;

        public NeverSentException(String message) {
            this(message, Optional.empty());
        }

        /** @param limit the limit that is reached, if the worker itself is responsive */
        public NeverSentException(String message, Optional<LimitName> limit) {
            super(message, null, false, false);
            this.limit = limit;
        }

        Optional<LimitName> limit() {
            return limit;
        }
    }
}
