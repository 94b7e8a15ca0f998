package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Operation;

/**
 * A gateway's send of an operation to a worker.
 *
 * @param mayBeDuplicate an earlier send of the same operation is unanswered
 * @param failover the worker is asked to take the partition over unless its leader still leads
 * @param deadlineMillis on the receiver's own clock
 * @param mapVersion of the map by which it was sent
 */
public record OperationRequest(
        int partition,
        Operation operation,
        boolean mayBeDuplicate,
        boolean failover,
        long deadlineMillis,
        long mapVersion) {}
