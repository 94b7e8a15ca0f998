package io.trivet.server;

import io.trivet.core.Scheduler;
import io.trivet.core.planning.AdminCommand;
import io.trivet.membership.ActiveController;
import io.trivet.membership.NodeInfo;
import io.trivet.membership.NodeList;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.trivet.transport.message.RpcResponse.CommandResult.Status;
import io.trivet.transport.rpc.RpcEndpoint;
import io.trivet.transport.rpc.RpcException;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * An order on its way to the controller that keeps the map. When that one dies or freezes another takes its place
 * within seconds, and is given the order then, as long as there is time: to give it twice does no harm.
 */
final class AdminCommandCall {
    /** Who has not answered by then may be gone. */
    private static final long EACH = 1_500;

    private static final long BETWEEN_TRIES = 250;

    private final RpcEndpoint desk;
    private final NodeList roster;
    private final Scheduler timing;
    private final AdminCommand order;
    private final long deadline;
    private Optional<CommandResult> unknown = Optional.empty();

    AdminCommandCall(RpcEndpoint desk, NodeList roster, Scheduler timing, AdminCommand order, long timeoutMillis) {
        this.desk = desk;
        this.roster = roster;
        this.timing = timing;
        this.order = order;
        this.deadline = timing.nowMillis() + timeoutMillis;
    }

    /** Never fails: what became of it is in the answer. */
    Future<CommandResult> run() {
        return give().compose(this::orAgain);
    }

    private Future<CommandResult> give() {
        return ActiveController.find(roster)
                .map(this::give)
                .orElseGet(() -> Future.succeededFuture(nobody("no controller was heard of lately")));
    }

    private Future<CommandResult> give(NodeInfo active) {
        long limit = Math.min(EACH, deadline - timing.nowMillis());
        return desk.send(active.address(EventBusAddresses.MAIN_ENDPOINT), new RpcRequest.RunCommand(order), limit)
                .map(CommandResult.class::cast)
                .otherwise(cause -> cause instanceof RpcException.NotSent
                        ? nobody(cause.getMessage())
                        : new CommandResult(Status.UNKNOWN, 0, cause.getMessage()));
    }

    private static CommandResult nobody(String why) {
        return AdminCommandHandler.notAccepted("No controller can take orders now: " + why + ".");
    }

    private Future<CommandResult> orAgain(CommandResult last) {
        if (last.status() == Status.DONE || last.status() == Status.REFUSED) {
            return Future.succeededFuture(last);
        }
        if (last.status() == Status.UNKNOWN) {
            unknown = Optional.of(last);
        }
        if (deadline - timing.nowMillis() <= BETWEEN_TRIES) {
            return Future.succeededFuture(unknown.orElse(last));
        }
        return timing.delay(BETWEEN_TRIES).compose(rested -> run());
    }
}
