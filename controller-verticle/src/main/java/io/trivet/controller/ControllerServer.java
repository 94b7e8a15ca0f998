package io.trivet.controller;

import io.trivet.console.Console;
import io.trivet.core.Scheduler;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.ProcessExit;
import io.trivet.server.GatewayServer;
import io.trivet.server.LineageSource;
import io.trivet.server.VertxScheduler;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.trivet.transport.rpc.MessageBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/** One controller's process: a gateway, and perhaps the keeper of the map. It keeps nothing on disk. */
final class ControllerServer implements LineageSource {
    private final Scheduler timing;
    private final ClusterMembership membership;
    private final GatewayServer server;
    private final ActiveControllerCandidacy seat;
    private final ClusterMapManager keeper;
    private final Console console;
    private final Map<UUID, DatabaseLineage> lineages = new HashMap<>();

    ControllerServer(Vertx vertx, ControllerSettings settings, ProcessExit processExit) {
        this.timing = VertxScheduler.forCurrentEventLoop(vertx);
        this.membership = new ClusterMembership(
                vertx, timing, settings.server().name(), settings.server().cluster(), processExit);
        this.server = new GatewayServer(
                vertx, settings.server(), membership, Heartbeat.Role.CONTROLLER, this, this::execute, this::leave);
        this.seat = new ActiveControllerCandidacy(server.endpoint(), timing);
        WorkerDiscovery discovery = new WorkerDiscovery(membership.nodeList());
        ClusterBootstrap founder =
                new ClusterBootstrap(settings.bootstrap(), discovery, timing::nowMillis, UUID::randomUUID);
        this.keeper = new ClusterMapManager(
                membership.maps(),
                membership.connection(),
                membership.connection()::session,
                timing,
                discovery,
                founder,
                new MapMaintenance(discovery, server.availability(), settings.plan()),
                seat);
        this.console = new Console(vertx, server, settings.server().api().access(), settings.console(), timing);
        membership.onHeartbeat((peer, beat) -> beat.lineage().ifPresent(this::recordLineage));
    }

    /** Completes when it listens for clients and is in the cluster. */
    Future<Void> start() {
        return membership
                .checkPorts()
                .compose(free -> server.listen())
                .compose(listening -> membership.join(this::heartbeat))
                .onSuccess(joined -> keeper.start())
                .onSuccess(joined -> console.start());
    }

    /** Another one keeps the map from its next heartbeat on, and not only when this one has fallen silent. */
    private Future<Void> leave() {
        keeper.stop();
        seat.withdraw();
        return Future.succeededFuture();
    }

    Future<Void> stop() {
        console.stop();
        return leave().eventually(server::close).eventually(membership::leave);
    }

    private Future<CommandResult> execute(AdminCommand order) {
        return keeper.execute(order);
    }

    private Heartbeat heartbeat(String session) {
        return new Heartbeat(
                server.describeNode(session, OptionalInt.empty(), 0),
                membership.maps().newest().map(ClusterMap::clusterId),
                Optional.empty(),
                membership.maps().version(),
                PartitionReport.NONE,
                StoreReport.NONE,
                seat.seniorityMillis(),
                timing.nowMillis());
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
    public void recordLineage(DatabaseLineage life) {
        lineages.merge(life.identity(), life, DatabaseLineage::merge);
    }
}
