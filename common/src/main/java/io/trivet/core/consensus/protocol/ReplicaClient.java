package io.trivet.core.consensus.protocol;

import io.vertx.core.Future;

/** The way to the members of a partition, this worker's own acceptor among them. */
@FunctionalInterface
public interface ReplicaClient {
    /** Asks once. Fails, or never completes, when no answer comes; an answer may come at any later time. */
    Future<ReplicaResponse> send(int worker, ReplicaRequest request);

    /** Which of that worker's lanes has the partition: about all that one lane has, one question can be asked. */
    default String laneOf(int worker, int partition) {
        return "";
    }

    /** Milliseconds within which a healthy replica answers at the present load. Short time limits grow to this. */
    default long adaptiveTimeoutMillis() {
        return 0;
    }

    /** Whether it is known that nothing can be asked there now. */
    default boolean isUnreachable(int worker) {
        return false;
    }
}
