package io.trivet.core.consensus.leader;

/** An expected protocol failure, such as a refusal, a timeout or the end of a leadership. It has no stack trace. */
final class ConsensusException extends RuntimeException {
    static final ConsensusException LEADERSHIP_ENDED = new ConsensusException("the leadership has ended");

    private static final long serialVersionUID = 1L;

    ConsensusException(String reason) {
        super(reason, null, false, false);
    }
}
