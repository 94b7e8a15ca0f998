package io.trivet.core.consensus.election;

/** An expected protocol failure, such as a refusal, a timeout or the end of a leadership. It has no stack trace. */
public final class ConsensusException extends RuntimeException {
    public static final ConsensusException LEADERSHIP_ENDED = new ConsensusException("the leadership has ended");

    private static final long serialVersionUID = 1L;

    public ConsensusException(String reason) {
        super(reason, null, false, false);
    }
}
