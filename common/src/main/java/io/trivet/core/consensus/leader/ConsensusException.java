package io.trivet.core.consensus.leader;

/** The leadership ended, or a member gave no answer that helps: whoever waits gets this instead of silence. */
final class ConsensusException extends RuntimeException {
    /** That it ended, and nothing else. */
    static final ConsensusException LEADERSHIP_ENDED = new ConsensusException("the leadership is over");

    private static final long serialVersionUID = 1L;

    ConsensusException(String reason) {
        super(reason, null, false, false);
    }
}
