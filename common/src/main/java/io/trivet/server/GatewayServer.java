package io.trivet.server;

import io.trivet.core.Scheduler;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.WatchHub;
import io.trivet.http.HttpApi;
import io.trivet.http.NodeTelemetry;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.WatchService;
import io.trivet.http.secure.Https;
import io.trivet.http.server.RouteTable;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.LostWorkerDetector;
import io.trivet.membership.PortUnavailableException;
import io.trivet.telemetry.HealthCheckRegistry;
import io.trivet.telemetry.Metrics;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Serves clients on every node: connects the HTTP API to a gateway, the watch hub and the RPC clients. Runs on the
 * node's main event loop.
 */
public final class GatewayServer {
    private static final long MAP_TIMEOUT_MILLIS = 500;
    private static final long SHUTDOWN_GRACE_SECONDS = 2;

    private static final String VERSION = "0.1.0";

    private final Vertx vertx;
    private final Context main;
    private final ServerSettings settings;
    private final ClusterMembership membership;
    private final Heartbeat.Role role;
    private final RpcEndpoint endpoint;
    private final Gateway gateway;
    private final LostWorkerDetector availability;
    private final ClusterStateView cluster;
    private final HealthCheckRegistry health = new HealthCheckRegistry();
    private final Metrics metrics;
    private final WatchHub watchHub;
    private final Backend backend;
    private final Router router;
    private final HttpSecurity security;
    private final HttpApi api;

    private final List<BiConsumer<GatewayRequest, GatewayResult>> operationListeners = new ArrayList<>();
    private final Supplier<Future<Void>> handOver;
    private Optional<Https> https = Optional.empty();
    private Optional<HttpServer> server = Optional.empty();
    private volatile boolean leaving;

    /**
     * @param handOver moves this node's duties to other nodes before a shutdown; fails if the node is still needed
     */
    public GatewayServer(
            Vertx vertx,
            ServerSettings settings,
            ClusterMembership membership,
            Heartbeat.Role role,
            LineageSource lineages,
            AdminCommandHandler commandHandler,
            Supplier<Future<Void>> handOver) {
        this.vertx = vertx;
        this.main = vertx.getOrCreateContext();
        this.settings = settings;
        this.membership = membership;
        this.role = role;
        this.handOver = handOver;
        this.metrics = new Metrics(settings.name());
        this.endpoint = membership.openEndpoint(
                lineages::senderState, new NodeRpcHandler(membership.maps(), lineages, commandHandler));
        this.gateway = createGateway(new SplittableRandom(new SecureRandom().nextLong()));
        this.availability = new LostWorkerDetector(membership.nodeList(), membership.scheduler(), settings.detection());
        this.cluster =
                new ClusterStateView(membership.nodeList(), membership.maps(), availability, settings.name(), role);
        this.watchHub = createWatchHub();
        this.backend = createBackend();
        this.router = Router.router(vertx);
        this.security = new HttpSecurity(vertx, membership.scheduler(), settings, metrics);
        this.api = createApi();
        api.mount(router);
        membership.maps().onNewer(gateway::updateMap);
        membership.onHeartbeat((node, heartbeat) -> heartbeat
                .node()
                .number()
                .ifPresent(number ->
                        gateway.onHeartbeat(number, heartbeat.partitions().leaderBallots())));
        startWarmUp();
        health.addReadinessCheck(
                "shutdown", () -> leaving ? Optional.of("this node is shutting down") : Optional.empty());
        ServerMetrics.register(metrics, gateway, membership, endpoint);
        metrics.gauge("watchers", "Open watch streams and long polls", watchHub, WatchHub::watchers);
    }

    /**
     * Idempotency keys must be unique but not secret, because clients may choose their own. A fast generator is enough.
     */
    private Gateway createGateway(SplittableRandom random) {
        return new Gateway(
                random.nextInt(),
                GatewaySettings.DEFAULTS.withDefaultTimeout(
                        settings.api().timeouts().requestMillis()),
                membership.scheduler(),
                random::nextLong,
                new RpcWorkerClient(endpoint, membership.scheduler(), membership.directory(), MAP_TIMEOUT_MILLIS));
    }

    private WatchHub createWatchHub() {
        return new WatchHub(
                new RpcChangeSource(endpoint, cluster, membership.directory()),
                membership.scheduler(),
                new WatchHub.Settings(
                        settings.watch().maxWatchers(), settings.watch().heartbeatMillis()));
    }

    private Backend createBackend() {
        Scheduler scheduler = membership.scheduler();
        RpcStorageClient storage = new RpcStorageClient(endpoint, scheduler, cluster, membership.directory());
        return new Backend(
                this::submit,
                new ClusterKeyListing(
                        endpoint, scheduler, cluster, membership.directory(), new ListingLeaderSearch(gateway::submit)),
                storage,
                cluster,
                new RpcAdminClient(endpoint, membership.nodeList(), scheduler, this::leave, () -> leaving),
                new NodeTelemetry(health, metrics),
                scheduler::wallClockMillis);
    }

    private HttpApi createApi() {
        return new HttpApi(
                vertx,
                VertxScheduler.forCurrentEventLoop(vertx),
                backend,
                new WatchService(watchHub::watch, settings.watch().backlogBytes()),
                settings.api(),
                security.authenticator(),
                security.auditor(),
                endpoint.memory());
    }

    /** Fails the readiness check as soon as the handover starts, so that load balancers stop sending requests. */
    private Future<Void> leave() {
        Future<Void> handedOver = handOver.get();
        leaving = !handedOver.failed();
        return handedOver.onFailure(refused -> leaving = false);
    }

    private Future<GatewayResult> submit(GatewayRequest operation) {
        return gateway.submit(operation)
                .onSuccess(result -> operationListeners.forEach(listener -> listener.accept(operation, result)));
    }

    /** Calls the listener on the main event loop whenever a client operation has a result. */
    public void onOperation(BiConsumer<GatewayRequest, GatewayResult> listener) {
        operationListeners.add(listener);
    }

    /** Add further routes before {@link #listen}. They get the access checks of the HTTP API. */
    public RouteTable routes() {
        return api.routes();
    }

    /** Use the router only for public files: its routes take precedence over the HTTP API, and check no credentials. */
    public Router router() {
        return router;
    }

    public Backend backend() {
        return backend;
    }

    /** Completes when clients can connect. */
    public Future<Void> listen() {
        availability.start(membership.maps());
        return security.start(settings.http().host(), settings.http().https().isPresent())
                .compose(started -> loadCertificates())
                .onFailure(ServerStartup::logProblems)
                .compose(loaded -> bind());
    }

    private Future<?> loadCertificates() {
        return settings.http()
                .https()
                .map(enabled -> Https.start(vertx, enabled, metrics).onSuccess(loaded -> https = Optional.of(loaded)))
                .orElseGet(Future::succeededFuture);
    }

    private Future<Void> bind() {
        server = Optional.of(
                api.createServer(router, settings.http().host(), settings.http().port(), https));
        return server.get()
                .listen()
                .recover(cause -> Future.failedFuture(new PortUnavailableException(
                        "HTTP_PORT", settings.http().host(), settings.http().port(), cause)))
                .mapEmpty();
    }

    private void startWarmUp() {
        ListingLeaderSearch search = new ListingLeaderSearch(gateway::submit);
        ReadinessWarmUp warmUp = new ReadinessWarmUp(
                membership.scheduler(),
                () -> membership.notReadyReason().isEmpty(),
                () -> partitions()
                        .map(partition -> cluster.leader(partition).isPresent() ? 1 : 0)
                        .average()
                        .orElse(0),
                (reads, millis) -> search.find(
                        newestMap(), partitions().limit(reads).boxed().toList(), millis));
        health.addReadinessCheck("cluster", () -> membership.notReadyReason().or(warmUp::notReadyReason));
        warmUp.start();
    }

    private IntStream partitions() {
        return IntStream.range(0, newestMap().partitions().size());
    }

    /** A single worker is in its cluster before its first heartbeat, while {@link ClusterStateView} has no map yet. */
    private ClusterMap newestMap() {
        return membership.maps().newest().orElseThrow();
    }

    /** Stops accepting requests, and gives running requests a short time to finish. */
    public Future<Void> close() {
        watchHub.close();
        return server.map(open -> open.shutdown(SHUTDOWN_GRACE_SECONDS, TimeUnit.SECONDS))
                .orElseGet(Future::succeededFuture)
                .eventually(security::stop);
    }

    /** The URL at which this node reaches its own HTTP port. */
    public String localUrl() {
        return settings.http().localUrl(actualPort());
    }

    private int actualPort() {
        return server.map(HttpServer::actualPort).orElse(0);
    }

    /** The options for a client that connects to the HTTP ports of this node and of other nodes. */
    public HttpClientOptions clientOptions() {
        return https.map(Https::clientOptions).orElseGet(HttpClientOptions::new);
    }

    public void runOnMainLoop(Runnable task) {
        main.runOnContext(turn -> task.run());
    }

    public RpcEndpoint endpoint() {
        return endpoint;
    }

    public LostWorkerDetector availability() {
        return availability;
    }

    public HealthCheckRegistry health() {
        return health;
    }

    public Metrics metrics() {
        return metrics;
    }

    /** Describes this node for its heartbeats. */
    public Heartbeat.Node describeNode(String session, OptionalInt number, int lanes) {
        return new Heartbeat.Node(
                role,
                settings.name(),
                session,
                number,
                lanes,
                settings.http().url(actualPort()),
                settings.zone(),
                VERSION);
    }
}
