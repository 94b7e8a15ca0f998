package io.trivet.core.consensus.protocol;

/**
 * A worker's response to an {@link OperationRequest}.
 *
 * @param newestIdMillis after a write, the time of the key's newest operation id, and otherwise 0. The gateway's next
 *     ids for this key catch up with it.
 */
public record OperationResponse(OperationOutcome outcome, long newestIdMillis) {}
