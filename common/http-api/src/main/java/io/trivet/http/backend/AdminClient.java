package io.trivet.http.backend;

import io.trivet.core.planning.AdminCommand;
import io.vertx.core.Future;

/** Sends admin commands to the active controller, and prepares this node for shutdown. */
public interface AdminClient {
    /**
     * Completes with the version of the cluster map that records the command. After a failure with {@link
     * AdminCommand.RefusedException}, {@link AdminCommand.OutdatedException} or {@link UnavailableException}, nothing
     * has changed. It can also fail with {@link OutcomeUnknownException}.
     */
    Future<Long> execute(AdminCommand command, long timeoutMillis);

    /**
     * Completes when this node can stop safely. Fails with {@link AdminCommand.RefusedException} if a quorum depends on
     * this node, which then keeps serving.
     */
    Future<Void> leave();

    /** Returns true once {@link #leave} has been called, unless that call failed. */
    boolean isLeaving();

    /** The command may or may not have been applied, and is safe to repeat. Clients see the message. */
    final class OutcomeUnknownException extends RuntimeException {
        public OutcomeUnknownException(String message) {
            super(message, null, false, false);
        }
    }
}
