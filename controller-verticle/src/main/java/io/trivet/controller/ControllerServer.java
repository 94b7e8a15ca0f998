package io.trivet.controller;

import io.trivet.controller.role.SeparateController;
import io.trivet.core.upgrade.Release;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.ProcessExit;
import io.trivet.node.ClusterNode;
import io.trivet.scheduler.VertxScheduler;
import io.trivet.server.GatewayServer;
import io.trivet.server.NodeServer;
import io.trivet.server.ServerSettings;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.transport.cluster.JoinFailedException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** Runs a {@link SeparateController} on Vert.x. */
final class ControllerServer implements NodeServer {
    private final ClusterConnection connection;
    private final ClusterMembership membership;
    private final SeparateController role;
    private final GatewayServer server;
    private final ControllerWithConsole controller;

    ControllerServer(Vertx vertx, ControllerSettings settings, ProcessExit processExit) {
        ServerSettings common = settings.server();
        this.connection = new ClusterConnection(vertx, common.name(), common.cluster());
        this.membership = new ClusterMembership(
                common.name(), Release.OWN, VertxScheduler.forCurrentEventLoop(vertx), connection, processExit);
        this.role = new SeparateController(common.ofNode(ClusterNode.NO_LANES), membership);
        this.server = new GatewayServer(vertx, common, connection, role.node(), role::leave);
        this.controller = new ControllerWithConsole(vertx, settings, server);
        role.node().host(controller);
    }

    @Override
    public GatewayServer gateway() {
        return server;
    }

    @Override
    public Future<?> loadFiles() {
        return server.loadFiles();
    }

    /** Completes when the HTTP port is open and the node has joined the cluster. */
    @Override
    public Future<Void> start() {
        return connection
                .checkPorts()
                .compose(free -> server.listen())
                .compose(listening -> role.start())
                .onFailure(this::exitIfPermanent);
    }

    /** After any other failed start, a supervisor starts the controller again. */
    private void exitIfPermanent(Throwable cause) {
        if (cause instanceof JoinFailedException failure && failure.isPermanent()) {
            membership.onFailed(failure);
        }
    }

    @Override
    public Future<Void> stop() {
        controller.stop();
        return role.leave().eventually(server::close).eventually(connection::stop);
    }
}
