package io.trivet.server;

import io.trivet.core.Scheduler;
import io.trivet.core.planning.AdminCommand;
import io.trivet.http.backend.AdminClient;
import io.trivet.http.backend.UnavailableException;
import io.trivet.membership.NodeList;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The way from an operator's call to the controller that keeps the map. */
final class RpcAdminClient implements AdminClient {
    private final RpcEndpoint desk;
    private final NodeList roster;
    private final Scheduler timing;
    private final Supplier<Future<Void>> leave;
    private final BooleanSupplier leaving;

    /** @param leave prepares this node to be stopped */
    RpcAdminClient(
            RpcEndpoint desk,
            NodeList roster,
            Scheduler timing,
            Supplier<Future<Void>> leave,
            BooleanSupplier leaving) {
        this.desk = desk;
        this.roster = roster;
        this.timing = timing;
        this.leave = leave;
        this.leaving = leaving;
    }

    @Override
    public Future<Long> execute(AdminCommand order, long timeoutMillis) {
        return new AdminCommandCall(desk, roster, timing, order, timeoutMillis)
                .run()
                .compose(RpcAdminClient::judge);
    }

    @Override
    public Future<Void> leave() {
        return leave.get();
    }

    @Override
    public boolean isLeaving() {
        return leaving.getAsBoolean();
    }

    private static Future<Long> judge(CommandResult ordered) {
        return switch (ordered.status()) {
            case DONE -> Future.succeededFuture(ordered.mapVersion());
            case REFUSED -> Future.failedFuture(new AdminCommand.RefusedException(ordered.reason()));
            case NOT_STARTED -> Future.failedFuture(new UnavailableException(ordered.reason()));
            case UNKNOWN ->
                Future.failedFuture(new AdminClient.OutcomeUnknownException(
                        "The order may or may not have been carried out (" + ordered.reason() + ")."));
        };
    }
}
