package io.trivet.core.consensus.protocol;

/**
 * What a worker answers to a gateway.
 *
 * @param newestIdMillis of the newest operation id that the leader holds: no gateway's id clock runs behind it
 */
public record OperationResponse(OperationOutcome outcome, long newestIdMillis) {}
