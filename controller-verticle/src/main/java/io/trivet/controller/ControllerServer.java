package io.trivet.controller;

import io.trivet.console.Console;
import io.trivet.controller.sites.SiteManager;
import io.trivet.core.Scheduler;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.planning.AdminCommand;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.ProcessExit;
import io.trivet.scheduler.VertxScheduler;
import io.trivet.server.GatewayServer;
import io.trivet.server.LineageSource;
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

/** Starts and stops a controller: its gateway, its map manager and its console. A controller stores nothing on disk. */
final class ControllerServer implements LineageSource {
    /** A controller has no database, but reports that it has left in the same field as a worker. */
    private static final StoreReport LEFT = new StoreReport(Heartbeat.Status.LEAVING, "", 0, 0, 0);

    private final Scheduler scheduler;
    private final ProcessExit processExit;
    private final ClusterMembership membership;
    private final GatewayServer server;
    private final ControllerCandidacy candidacy;
    private final ClusterMapManager mapManager;
    private final SiteManager sites;
    private final Console console;
    private final Map<UUID, DatabaseLineage> lineages = new ConcurrentHashMap<>();
    private boolean left;

    ControllerServer(Vertx vertx, ControllerSettings settings, ProcessExit processExit) {
        this.scheduler = VertxScheduler.forCurrentEventLoop(vertx);
        this.processExit = processExit;
        this.membership = new ClusterMembership(
                vertx, scheduler, settings.server().name(), settings.server().cluster(), processExit);
        this.server = new GatewayServer(
                vertx, settings.server(), membership, GatewayServer.NO_LANES, this, this::execute, this::leave);
        this.candidacy = new ControllerCandidacy(server.endpoint(), scheduler);
        WorkerDiscovery discovery = new WorkerDiscovery(membership.nodeList());
        ClusterBootstrap bootstrap =
                new ClusterBootstrap(settings.bootstrap(), discovery, scheduler::nowMillis, UUID::randomUUID);
        this.mapManager = new ClusterMapManager(
                membership.maps(),
                membership.connection(),
                membership.connection()::session,
                scheduler,
                discovery,
                bootstrap,
                new MapMaintenance(discovery, server.availability(), settings.plan()),
                candidacy);
        this.sites = new SiteManager(vertx, scheduler, server, settings.sites(), mapManager::isLeading);
        this.console = new Console(vertx, server, settings.console(), scheduler);
        membership.onHeartbeat((node, heartbeat) -> heartbeat.lineage().ifPresent(this::recordLineage));
    }

    /** Completes when the HTTP port is open and the node has joined the cluster. */
    Future<Void> start() {
        return membership
                .checkPorts()
                .compose(free -> server.listen())
                .compose(listening -> membership.join(this::heartbeat))
                .onFailure(this::exitIfPermanent)
                .onSuccess(joined -> mapManager.start(membership::exitAsMisfit))
                .onSuccess(joined -> sites.start())
                .onSuccess(joined -> console.start());
    }

    /** After any other failed start, a supervisor starts the controller again. */
    private void exitIfPermanent(Throwable cause) {
        if (cause instanceof JoinFailedException failure && failure.isPermanent()) {
            processExit.exit(ProcessExit.NEEDS_OPERATOR, failure.getMessage());
        }
    }

    /** Lets another controller take over at the next heartbeat, without waiting for a timeout. */
    private Future<Void> leave() {
        mapManager.stop();
        candidacy.withdraw();
        left = true;
        return Future.succeededFuture();
    }

    Future<Void> stop() {
        console.stop();
        return leave().eventually(server::close).eventually(membership::leave);
    }

    private Future<CommandResult> execute(AdminCommand command) {
        return mapManager.execute(command);
    }

    private Heartbeat heartbeat(String session) {
        return new Heartbeat(
                server.describeNode(session, OptionalInt.empty()),
                membership.maps().newest().map(Heartbeat.Cluster::of),
                Optional.empty(),
                membership.maps().version(),
                PartitionReport.NONE,
                left ? LEFT : StoreReport.NONE,
                candidacy.eligibleForMillis(),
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
