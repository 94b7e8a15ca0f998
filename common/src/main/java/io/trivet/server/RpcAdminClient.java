package io.trivet.server;

import io.trivet.bus.Desk;
import io.trivet.bus.Response.Ordered;
import io.trivet.core.Scheduler;
import io.trivet.core.planning.AdminCommand;
import io.trivet.http.backend.AdminClient;
import io.trivet.http.backend.UnavailableException;
import io.trivet.node.cluster.Roster;
import io.vertx.core.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The way from an operator's call to the controller that keeps the map. */
final class RpcAdminClient implements AdminClient {
    private final Desk desk;
    private final Roster roster;
    private final Scheduler timing;
    private final Supplier<Future<Void>> leave;
    private final BooleanSupplier leaving;

    /** @param leave prepares this node to be stopped */
    RpcAdminClient(Desk desk, Roster roster, Scheduler timing, Supplier<Future<Void>> leave, BooleanSupplier leaving) {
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

    private static Future<Long> judge(Ordered ordered) {
        return switch (ordered.fate()) {
            case DONE -> Future.succeededFuture(ordered.version());
            case REFUSED -> Future.failedFuture(new AdminCommand.RefusedException(ordered.why()));
            case NOT_TAKEN -> Future.failedFuture(new UnavailableException(ordered.why()));
            case UNKNOWN ->
                Future.failedFuture(new AdminClient.OutcomeUnknownException(
                        "The order may or may not have been carried out (" + ordered.why() + ")."));
        };
    }
}
