package io.trivet.node;

import io.trivet.core.planning.AdminCommand;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.vertx.core.Future;

/** Executes the admin commands that arrive at this node. Only the active controller accepts them. */
@FunctionalInterface
public interface AdminCommandHandler {
    /** The future never fails. The result describes any failure. */
    Future<CommandResult> execute(AdminCommand command);

    /** The handler for workers. */
    static Future<CommandResult> rejectAll(AdminCommand command) {
        return Future.succeededFuture(notAccepted("This node is not a controller."));
    }

    static CommandResult notAccepted(String reason) {
        return new CommandResult(CommandResult.Status.NOT_STARTED, 0, reason);
    }
}
