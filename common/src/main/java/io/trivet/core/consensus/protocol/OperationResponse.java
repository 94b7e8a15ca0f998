package io.trivet.core.consensus.protocol;

/**
 * A worker's response to an {@link OperationRequest}.
 *
 * @param newestIdMillis the time of the newest operation id that the leader has seen; gateways advance their id clocks
 *     to it
 */
public record OperationResponse(OperationOutcome outcome, long newestIdMillis) {}
