package io.trivet.http.backend;

import io.trivet.core.planning.AdminCommand;
import io.vertx.core.Future;

/** Where an operator's orders go: to the controller that keeps the map, wherever it is; but one is for this process. */
public interface AdminClient {
    /**
     * Completes with the version of the chosen map that holds it. Fails with {@link
     * io.trivet.core.planning.AdminCommand.RefusedException} when it must not be done, with {@link UnavailableException} when nobody could take it
     * and nothing was changed, and with {@link OutcomeUnknownException} when it may or may not have been carried out.
     */
    Future<Long> execute(AdminCommand command, long timeoutMillis);

    /**
     * This process makes ready to be ended. Completes when nothing rests on it any more. Fails with {@link
     * io.trivet.core.planning.AdminCommand.RefusedException} while something would not be served without it; then it goes on as before.
     */
    Future<Void> leave();

    /** True from a call of {@link #leave} on, unless that call fails. */
    boolean isLeaving();

    /** An order may or may not have been carried out; giving it again does no harm. The message is a sentence. */
    final class OutcomeUnknownException extends RuntimeException {
        public OutcomeUnknownException(String message) {
            super(message, null, false, false);
        }
    }
}
