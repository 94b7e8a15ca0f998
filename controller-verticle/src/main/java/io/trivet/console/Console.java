package io.trivet.console;

import io.trivet.auth.OidcSettings;
import io.trivet.auth.Privilege;
import io.trivet.core.Scheduler;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ApiRouter;
import io.trivet.http.server.Route;
import io.trivet.server.GatewayLoop;
import io.trivet.server.GatewayServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Serves a controller's web console, and pushes the cluster's state to open pages. Every loop serves its routes, but
 * all state belongs to the main event loop.
 */
public final class Console {

    private static final long TICK_MILLIS = 250;

    private final Scheduler scheduler;

    private final ClusterInfo cluster;
    private final ClusterStateJson stateJson;
    private final LiveUpdates updates;
    private final GatewayServer server;
    private final ConsoleSettings settings;
    private final Optional<URI> issuer;
    private final List<GatewayLoop> loops = new CopyOnWriteArrayList<>();
    private final EventLog eventLog;
    private final ProbeClientManager probes;
    private boolean stopped;

    public Console(Vertx vertx, GatewayServer server, ConsoleSettings settings, Scheduler scheduler) {
        this.server = server;
        this.settings = settings;
        this.issuer = server.signIn().map(OidcSettings.SignIn::issuer);
        this.updates = new LiveUpdates(server::runOnMainLoop, server.node().limits());
        this.scheduler = scheduler;
        this.cluster = server.mainLoop().backend().cluster();
        this.stateJson = new ClusterStateJson(cluster);
        ClientWaits waits = new ClientWaits();
        this.eventLog = new EventLog(scheduler::wallClockMillis, waits);
        this.probes = new ProbeClientManager(
                vertx, cluster, server::localUrl, server::clientOptions, updates, waits, scheduler);
        server.mountConsole(loop -> mount(vertx, loop));
    }

    private void mount(Vertx vertx, GatewayLoop loop) {
        loops.add(loop);

        KeyReplicasEndpoint keys =
                new KeyReplicasEndpoint(cluster, loop.backend().storage());
        ApiRouter routes = loop.routes();
        routes.add(route(
                "about",
                Route.Kind.STATUS,
                request -> Future.succeededFuture(
                        ApiResponse.json(200, settings.toJson(request.caller().users())))));
        routes.add(route("events", Route.Kind.STATUS, this::subscribe).withParameters("probe"));
        routes.add(route("key", Route.Kind.DATA, keys).withParameters("key"));
        new ConsolePage(vertx, settings.faultServer(), issuer).mount(routes.router());
    }

    private static Route route(String name, Route.Kind kind, Route.Endpoint endpoint) {
        return Route.of(HttpMethod.GET, "/console/" + name, kind, Privilege.MONITOR, endpoint);
    }

    public void start() {
        tick();
    }

    public void stop() {
        stopped = true;
        probes.stop();
    }

    private void tick() {
        if (stopped) {
            return;
        }
        // Schedule first, so that an exception does not stop the updates for good.
        scheduler.schedule(TICK_MILLIS, this::tick);
        eventLog.observe(cluster, scheduler.nowMillis());
        if (!updates.isEmpty()) {
            publishClusterState();
            probes.start();
            loops.forEach(loop -> loop.sampleOperations(LiveUpdates.MAX_SAMPLED_OPERATIONS, this::recordTraffic));
        }
        updates.publishTraffic();
    }

    private void publishClusterState() {
        updates.publishState("timeline", eventLog.toJson().encode());
        JsonArray nodes = stateJson.nodes();
        updates.publishState("cluster", stateJson.cluster(nodes).encode());
        updates.publishState("nodes", nodes.encode());
        updates.publishState("partitions", stateJson.partitions().encode());
    }

    private Future<ApiResponse> subscribe(ApiRequest request) {
        boolean wantsProbes = settings.isDemonstration() || request.query().has("probe");
        ApiResponse.StreamedBody stream = updates.newStream(request.caller(), wantsProbes);
        server.runOnMainLoop(this::publishClusterState);
        return Future.succeededFuture(ApiResponse.stream("text/event-stream", stream));
    }

    private void recordTraffic(GatewayRequest operation) {
        server.runOnMainLoop(() -> cluster.map()
                .ifPresent(map -> updates.recordTraffic(
                        cluster.self().node().name(),
                        map.partitionOf(operation.key().array()),
                        operation.isRead())));
    }
}
