package io.trivet.controller;

import io.trivet.console.Console;
import io.trivet.controller.role.Controller;
import io.trivet.controller.sites.SiteManager;
import io.trivet.core.planning.AdminCommand;
import io.trivet.node.ControllerRole;
import io.trivet.scheduler.NodeLoop;
import io.trivet.server.GatewayServer;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** Adds the parts that need HTTP to a {@link Controller}: the console, and the links to other sites. */
final class ControllerWithConsole implements ControllerRole {
    private final Controller controller;
    private final SiteManager sites;
    private final Console console;

    ControllerWithConsole(Vertx vertx, ControllerSettings settings, GatewayServer server) {
        NodeLoop scheduler = server.node().membership().loop();
        this.controller = new Controller(settings.bootstrap(), settings.plan(), server.node());
        this.sites = new SiteManager(vertx, scheduler, server, settings.sites(), controller::isLeading);
        this.console = new Console(vertx, server, settings.console(), scheduler);
        // A worker joins only once its database works, and its console should show that wait.
        console.start();
        server.health().addReadinessCheck("map-voters", controller::missingVoters);
    }

    @Override
    public void start() {
        controller.start();
        sites.start();
    }

    @Override
    public Future<RpcResponse.CommandResult> execute(AdminCommand command) {
        return controller.execute(command);
    }

    @Override
    public long eligibleForMillis() {
        return controller.eligibleForMillis();
    }

    @Override
    public void withdraw() {
        controller.withdraw();
    }

    @Override
    public void stop() {
        console.stop();
        controller.stop();
    }
}
