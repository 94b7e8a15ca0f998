package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Operation;

/**
 * One attempt by a gateway to run an operation on a worker.
 *
 * @param mayBeDuplicate another attempt with this id may exist: an earlier one is unresolved, or the client chose the
 *     id
 * @param failover asks the worker to become leader, unless the current leader proves that it still leads
 * @param deadlineMillis on the receiver's monotonic clock
 * @param mapVersion the version of the cluster map that the gateway used for routing
 */
public record OperationRequest(
        int partition,
        Operation operation,
        boolean mayBeDuplicate,
        boolean failover,
        long deadlineMillis,
        long mapVersion) {}
