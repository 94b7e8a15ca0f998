package io.trivet.core.consensus.leader;

/**
 * A failed future may be what happens, a refusal or a member that is away, or a mistake in this code. Both end a
 * leadership or a pass in the same orderly way, so of a mistake nobody would hear.
 */
final class Mistakes {
    private Mistakes() {}

    /** What happens has exceptions of its own; those of Java are thrown by mistake. */
    static void tell(Leader leader, Throwable cause) {
        if (cause instanceof RuntimeException && cause.getClass().getName().startsWith("java.")) {
            leader.env().listener().onInternalError(leader.proposer().partition(), cause);
        }
    }
}
