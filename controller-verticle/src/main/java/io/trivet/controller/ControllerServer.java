package io.trivet.controller;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.planning.AdminCommand;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.ProcessExit;
import io.trivet.scheduler.VertxScheduler;
import io.trivet.server.GatewayServer;
import io.trivet.server.LineageSource;
import io.trivet.server.NodeServer;
import io.trivet.transport.cluster.JoinFailedException;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.trivet.transport.rpc.MessageBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Starts and stops a node that is only a {@link Controller}. Such a node stores nothing on disk. */
final class ControllerServer implements NodeServer, LineageSource {
    /** A controller has no database, but reports that it has left in the same field as a worker. */
    private static final StoreReport LEFT = new StoreReport(Heartbeat.Status.LEAVING, "", 0, 0, 0);

    private final VertxScheduler scheduler;

    private final ClusterMembership membership;
    private final GatewayServer server;
    private final Controller controller;
    private final Map<UUID, DatabaseLineage> lineages = new ConcurrentHashMap<>();
    private boolean left;

    ControllerServer(Vertx vertx, ControllerSettings settings, ProcessExit processExit) {
        this.scheduler = VertxScheduler.forCurrentEventLoop(vertx);

        this.membership = new ClusterMembership(
                vertx,
                scheduler,
                scheduler.clock(),
                settings.server().name(),
                settings.server().cluster(),
                processExit);
        this.server = new GatewayServer(
                vertx, settings.server(), membership, GatewayServer.NO_LANES, this, this::execute, this::leave);
        this.controller = new Controller(vertx, settings, membership, server);
        membership.onHeartbeat((node, heartbeat) -> heartbeat.lineage().ifPresent(this::recordLineage));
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
        return membership
                .checkPorts()
                .compose(free -> server.listen())
                .compose(listening -> membership.join(this::heartbeat))
                .onFailure(this::exitIfPermanent)
                .onSuccess(joined -> controller.start());
    }

    /** After any other failed start, a supervisor starts the controller again. */
    private void exitIfPermanent(Throwable cause) {
        if (cause instanceof JoinFailedException failure && failure.isPermanent()) {
            membership.onFailed(failure);
        }
    }

    private Future<Void> leave() {
        controller.withdraw();
        left = true;
        // The node may exit before its next heartbeat, and would then seem to have failed.
        membership.publishHeartbeat();
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> stop() {
        controller.stop();
        return leave().eventually(server::close).eventually(membership::leave);
    }

    private Future<CommandResult> execute(AdminCommand command) {
        return controller.execute(command);
    }

    private Heartbeat heartbeat(String session) {
        return new Heartbeat(
                server.describeNode(session, OptionalInt.empty()),
                membership.maps().newest().map(Heartbeat.Cluster::of),
                Optional.empty(),
                membership.maps().version(),
                PartitionReport.NONE,
                left ? LEFT : StoreReport.NONE,
                controller.eligibleForMillis(),
                scheduler.nowMillis());
    }

    @Override
    public MessageBatch.SenderState senderState() {
        return new MessageBatch.SenderState(Optional.empty(), membership.maps().version());
    }

    @Override
    public Future<Optional<DatabaseLineage>> latestLineage(UUID identity) {
        return Future.succeededFuture(Optional.ofNullable(lineages.get(identity)));
    }

    @Override
    public void recordLineage(DatabaseLineage lineage) {
        lineages.merge(lineage.identity(), lineage, DatabaseLineage::merge);
    }
}
