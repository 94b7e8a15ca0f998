package io.trivet.server;

import io.trivet.core.Scheduler;
import io.trivet.core.routing.ClientOperation;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayRules;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.core.routing.OperationResult;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchRules;
import io.trivet.http.HttpApi;
import io.trivet.http.NodeTelemetry;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.WatchService;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.PortUnavailableException;
import io.trivet.membership.WorkerAvailability;
import io.trivet.telemetry.HealthChecks;
import io.trivet.telemetry.Metrics;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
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

/** The part of a process that clients talk to: a gateway and its HTTP interface, on the process' main event loop. */
public final class GatewayServer {
    private static final long MAP_TIMEOUT_MILLIS = 500;
    /** So many seconds are given to it at the end. */
    private static final long SHUTDOWN_GRACE_SECONDS = 2;

    private static final String VERSION = "0.1.0";

    private final Vertx vertx;
    private final Context main;
    private final ServerSettings settings;
    private final ClusterMembership membership;
    private final Heartbeat.Role role;
    private final RpcEndpoint endpoint;
    private final Gateway gateway;
    private final WorkerAvailability availability;
    private final ClusterStateView cluster;
    private final HealthChecks health = new HealthChecks();
    private final Metrics metrics;
    private final WatchHub watchHub;
    private final Backend backend;
    private final Router router;
    private final HttpServer server;
    private final List<BiConsumer<ClientOperation, OperationResult>> operationListeners = new ArrayList<>();
    private final Supplier<Future<Void>> handOver;
    private volatile boolean leaving;

    /** @param handOver how others are given what rests on this process; fails while it has to stay */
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
        this.metrics = new Metrics(settings.node().name());
        this.endpoint = membership.openEndpoint(
                lineages::senderState, new NodeRpcHandler(membership.maps(), lineages, commandHandler));
        this.gateway = gateway(new SplittableRandom(new SecureRandom().nextLong()));
        this.availability = new WorkerAvailability(membership.nodeList(), membership.scheduler(), settings.detection());
        this.cluster = new ClusterStateView(
                membership.nodeList(),
                membership.maps(),
                availability,
                settings.node().name(),
                role);
        this.watchHub = createWatchHub();
        this.backend = createBackend();
        this.router = Router.router(vertx);
        this.server = createHttpServer();
        membership.maps().onNewer(gateway::updateMap);
        membership.onHeartbeat((peer, beat) -> beat.node()
                .number()
                .ifPresent(
                        number -> gateway.onHeartbeat(number, beat.partitions().leaderBallots())));
        startWarmUp();
        health.addReadinessCheck(
                "staying", () -> leaving ? Optional.of("this process is about to end") : Optional.empty());
        ServerMetrics.register(metrics, gateway, membership, endpoint);
        metrics.gauge("watchers", "Streams of changes and long polls", watchHub, WatchHub::watchers);
    }

    /** Its ids have to be distinct, not secret: whoever may write at all may write under any id. */
    private Gateway gateway(SplittableRandom random) {
        return new Gateway(
                random.nextInt(),
                GatewaySettings.DEFAULTS.withDefaultTimeout(
                        settings.api().timeouts().requestMillis()),
                new GatewayRules(),
                membership.scheduler(),
                random::nextLong,
                new RpcWorkerClient(endpoint, membership.scheduler(), membership.directory(), MAP_TIMEOUT_MILLIS));
    }

    private WatchHub createWatchHub() {
        return new WatchHub(
                new RpcChangeSource(endpoint, cluster, membership.directory()),
                membership.scheduler(),
                new WatchRules(),
                new WatchHub.Settings(
                        settings.watch().maxWatchers(), settings.watch().heartbeatMillis()));
    }

    private Backend createBackend() {
        Scheduler timing = membership.scheduler();
        RpcStorageClient stores = new RpcStorageClient(endpoint, timing, cluster, membership.directory());
        return new Backend(
                this::submit,
                new ClusterKeyListing(
                        endpoint, timing, cluster, membership.directory(), new LeaderSearch(gateway::submit)),
                stores,
                cluster,
                new RpcAdminClient(endpoint, membership.nodeList(), timing, this::leave, () -> leaving),
                new NodeTelemetry(health, metrics),
                timing::wallClockMillis);
    }

    private HttpServer createHttpServer() {
        HttpApi api = new HttpApi(
                vertx,
                backend,
                new WatchService(watchHub::watch, settings.watch().backlogBytes()),
                settings.api(),
                endpoint.memory());
        api.mount(router);
        return api.createServer(
                router, settings.node().http().host(), settings.node().http().port());
    }

    /** Whoever is asked by a load balancer is told at once that others had better be asked. */
    private Future<Void> leave() {
        Future<Void> handedOver = handOver.get();
        leaving = !handedOver.failed();
        return handedOver.onFailure(refused -> leaving = false);
    }

    private Future<OperationResult> submit(ClientOperation submission) {
        return gateway.submit(submission)
                .onSuccess(result -> operationListeners.forEach(listener -> listener.accept(submission, result)));
    }

    /** Is told of every operation that was seen through for a client of this process, on the main event loop. */
    public void onOperation(BiConsumer<ClientOperation, OperationResult> listener) {
        operationListeners.add(listener);
    }

    /** What has a route here before clients can connect is served by it, and everything else by the HTTP interface. */
    public Router router() {
        return router;
    }

    /** What the HTTP interface goes by, for others that show the same. */
    public Backend backend() {
        return backend;
    }

    /** Completes when clients can connect. */
    public Future<Void> listen() {
        availability.start(membership.maps());
        return server.listen()
                .recover(cause -> Future.failedFuture(new PortUnavailableException(
                        "HTTP_PORT " + settings.node().http().port() + " on "
                                + settings.node().http().host(),
                        cause)))
                .mapEmpty();
    }

    private void startWarmUp() {
        LeaderSearch search = new LeaderSearch(gateway::submit);
        WarmUp warmUp = new WarmUp(
                membership.scheduler(),
                () -> membership.notReadyReason().isEmpty(),
                () -> partitions()
                        .map(partition -> cluster.leader(partition).isPresent() ? 1 : 0)
                        .average()
                        .orElse(0),
                (reads, millis) -> search.find(
                        cluster.map().orElseThrow(),
                        partitions().limit(reads).boxed().toList(),
                        millis));
        health.addReadinessCheck("cluster", () -> membership.notReadyReason().or(warmUp::notReadyReason));
        warmUp.start();
    }

    private IntStream partitions() {
        return IntStream.range(0, cluster.map().orElseThrow().partitions().size());
    }

    /** What is under way is answered first; no more is taken. */
    public Future<Void> close() {
        watchHub.close();
        return server.shutdown(SHUTDOWN_GRACE_SECONDS, TimeUnit.SECONDS);
    }

    /** Where its own clients reach it. */
    public String localUrl() {
        return settings.node().http().localUrl(server.actualPort());
    }

    /** Runs on the event loop that all this lives on. */
    public void runOnMainLoop(Runnable task) {
        main.runOnContext(turn -> task.run());
    }

    public RpcEndpoint endpoint() {
        return endpoint;
    }

    public WorkerAvailability availability() {
        return availability;
    }

    public Gateway gateway() {
        return gateway;
    }

    public HealthChecks health() {
        return health;
    }

    public Metrics metrics() {
        return metrics;
    }

    /** How this process names itself in its heartbeats. */
    public Heartbeat.Node describeNode(String session, OptionalInt number, int lanes) {
        return new Heartbeat.Node(
                role,
                settings.node().name(),
                session,
                number,
                lanes,
                settings.node().http().url(server.actualPort()),
                settings.node().zone(),
                VERSION);
    }
}
