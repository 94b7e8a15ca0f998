package io.trivet.server;

import io.trivet.core.planning.AdminCommand;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.vertx.core.Future;

/** Who carries out an operator's orders: the controller that keeps the map. */
@FunctionalInterface
public interface AdminCommandHandler {
    /** Never fails: what became of it is in the answer. */
    Future<CommandResult> execute(AdminCommand order);

    /** Of a process that keeps no map. */
    static Future<CommandResult> rejectAll(AdminCommand order) {
        return Future.succeededFuture(notAccepted("This process keeps no map."));
    }

    static CommandResult notAccepted(String reason) {
        return new CommandResult(CommandResult.Status.NOT_STARTED, 0, reason);
    }
}
