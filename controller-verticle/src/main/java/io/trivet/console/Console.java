package io.trivet.console;

import io.trivet.core.Scheduler;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.HttpApiSettings.Access;
import io.trivet.http.server.AccessGuard;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.RequestTarget;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.server.GatewayServer;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a controller's web console, and pushes the cluster's state to open pages. Runs on the main event loop. */
public final class Console {
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);
    private static final long TICK_MILLIS = 250;

    private final Scheduler scheduler;
    private final AccessGuard guard;
    private final ClusterInfo cluster;
    private final ClusterStateJson stateJson;
    private final LiveUpdates updates = new LiveUpdates();
    private final EventLog eventLog;
    private final ProbeClientManager probes;
    private boolean stopped;

    public Console(Vertx vertx, GatewayServer server, Access access, ConsoleSettings settings, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.guard = new AccessGuard(access);
        this.cluster = server.backend().cluster();
        this.stateJson = new ClusterStateJson(cluster);
        this.eventLog = new EventLog(scheduler::wallClockMillis);
        this.probes = new ProbeClientManager(vertx, cluster, server::localUrl, updates, scheduler, access.token());
        server.onOperation(this::recordTraffic);

        KeyReplicasEndpoint keys =
                new KeyReplicasEndpoint(cluster, server.backend().storage());
        Router router = server.router();
        router.get("/console/about").handler(guardedJson(query -> Future.succeededFuture(settings.toJson())));
        router.get("/console/events").handler(guarded(this::subscribe));
        router.get("/console/key").handler(guardedJson(query -> keys.describe(RequestFieldParser.keyFromQuery(query))));
        new ConsolePage(vertx, settings.faultServer()).mount(router);
    }

    public void start() {
        tick();
        probes.start();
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
        updates.publishState("timeline", eventLog.toJson().encode());
        if (!updates.isEmpty()) {
            publishClusterState();
        }
        updates.publishTraffic();
    }

    private void publishClusterState() {
        updates.publishState("cluster", stateJson.cluster().encode());
        updates.publishState("nodes", stateJson.nodes().encode());
        updates.publishState("partitions", stateJson.partitions().encode());
    }

    private void subscribe(RoutingContext context) {
        if (updates.isFull()) {
            throw new ProblemException(
                    ProblemType.OVERLOADED, "Too many console pages are open. Close one and try again.");
        }
        publishClusterState();
        updates.subscribe(context.response());
    }

    private void recordTraffic(GatewayRequest operation, GatewayResult result) {
        cluster.map()
                .ifPresent(map -> updates.recordTraffic(
                        cluster.self().node().name(),
                        map.partitionOf(operation.key().array()),
                        operation.isRead()));
    }

    /** Applies the access rules and the error format of the HTTP API to a handler. */
    private Handler<RoutingContext> guarded(Handler<RoutingContext> handler) {
        return context -> {
            try {
                guard.check(
                        context.request(), RequestTarget.parse(context.request().uri()), false);
                handler.handle(context);
            } catch (RuntimeException failure) {
                sendError(context, failure);
            }
        };
    }

    private Handler<RoutingContext> guardedJson(Function<QueryParameters, Future<JsonObject>> handler) {
        return guarded(context -> handler.apply(QueryParameters.parse(
                        RequestTarget.parse(context.request().uri()).query()))
                .onSuccess(json -> send(context, ApiResponse.json(200, json)))
                .onFailure(failure -> sendError(context, failure)));
    }

    private static void sendError(RoutingContext context, Throwable failure) {
        if (failure instanceof ProblemException problem) {
            send(context, problem.toResponse());
        } else {
            LOG.error("A console request failed with an internal error", failure);
            send(
                    context,
                    new ProblemException(ProblemType.INTERNAL_ERROR, "Internal error. See the controller's log.")
                            .toResponse());
        }
    }

    private static void send(RoutingContext context, ApiResponse response) {
        context.response().setStatusCode(response.status());
        response.headers().forEach(header -> context.response().headers().add(header.name(), header.value()));
        context.response()
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .end(Buffer.buffer(response.body()));
    }
}
