package io.trivet.server;

import io.trivet.bus.Response.Ordered;
import io.trivet.core.planning.AdminCommand;
import io.vertx.core.Future;

/** Who carries out an operator's orders: the controller that keeps the map. */
@FunctionalInterface
public interface AdminCommandHandler {
    /** Never fails: what became of it is in the answer. */
    Future<Ordered> execute(AdminCommand order);

    /** Of a process that keeps no map. */
    static Future<Ordered> rejectAll(AdminCommand order) {
        return Future.succeededFuture(notAccepted("This process keeps no map."));
    }

    static Ordered notAccepted(String reason) {
        return new Ordered(Ordered.Fate.NOT_TAKEN, 0, reason);
    }
}
