package io.trivet.server;

import io.trivet.auth.Privilege;
import io.trivet.consul.ConsulApi;
import io.trivet.core.FutureSequence;
import io.trivet.core.listing.ClusterKeyListing;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.transaction.TransactionDriver;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.watch.WatchHub;
import io.trivet.http.HttpApi;
import io.trivet.http.HttpResources;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ReadinessMonitor;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.backend.WatchService;
import io.trivet.http.backend.WatchSettings;
import io.trivet.http.secure.Https;
import io.trivet.http.server.ApiRouter;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import io.trivet.membership.AddressLookup;
import io.trivet.node.ClusterNode;
import io.trivet.node.RpcAdminClient;
import io.trivet.node.RpcLeaderClient;
import io.trivet.node.RpcStorageClient;
import io.trivet.scheduler.NodeLoop;
import io.trivet.settings.HostPort;
import io.trivet.settings.HttpListenerSettings;
import io.trivet.transport.cluster.PortUnavailableException;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Serves the clients whose connections belong to one event loop. It has its own HTTP server, gateway and watch hub, so
 * a request stays on this loop until it leaves for a lane. Create and use it on its event loop.
 */
public final class GatewayLoop {

    private static final long SHUTDOWN_GRACE_SECONDS = 2;

    private final Node node;
    private final Gateway gateway;
    private final WatchHub watchHub;
    private final Backend backend;
    private final HttpApi api;
    private final AtomicInteger wantedSamples = new AtomicInteger();
    private volatile Consumer<GatewayRequest> sampleListener = operation -> {};

    private final List<HttpServer> servers = new ArrayList<>();

    /**
     * The objects that all loops of a node share.
     *
     * @param leave hands over the node's duties before a shutdown
     */
    record Node(
            ServerSettings settings,
            ClusterNode parts,
            TelemetrySource telemetry,
            HttpResources http,
            Supplier<Future<Void>> leave,
            BooleanSupplier isLeaving) {}

    GatewayLoop(Vertx vertx, Node node, NodeLoop scheduler, RpcEndpoint endpoint) {
        WatchSettings watch = node.settings.watch();
        this.node = node;
        this.gateway = node.parts.openGateway(scheduler, endpoint);
        LeaderSearch search = new LeaderSearch(gateway);
        RpcLeaderClient leaders = new RpcLeaderClient(
                endpoint, node.parts.view(), node.parts.membership().directory(), search);
        this.watchHub = new WatchHub(leaders, scheduler, watch.heartbeatMillis());
        this.backend = createBackend(scheduler, endpoint, leaders, search);
        ReadinessMonitor readiness = ReadinessMonitor.start(scheduler, node.telemetry, watchHub);
        WatchService watches =
                new WatchService(watchHub, node.http.shares().watchers(), readiness, watch.backlogBytes());
        this.api = new HttpApi(vertx, scheduler, backend, watches, node.http);
    }

    private Backend createBackend(
            NodeLoop scheduler, RpcEndpoint endpoint, RpcLeaderClient leaders, LeaderSearch search) {
        AddressLookup directory = node.parts.membership().directory();
        return new Backend(
                this::submit,
                this::run,
                new ClusterKeyListing(leaders, scheduler, search, scheduler.random()::nextLong),
                new RpcStorageClient(endpoint, scheduler, node.parts.view(), directory),
                node.parts.view(),
                new RpcAdminClient(endpoint, node.parts.membership().nodeList(), scheduler, node.leave, node.isLeaving),
                leaders,
                leaders,
                node.telemetry,
                scheduler.clock());
    }

    private Future<GatewayResult> submit(GatewayRequest operation) {
        Future<GatewayResult> submitted = gateway.submit(operation);
        return wantedSamples.get() <= 0 ? submitted : submitted.onSuccess(result -> offerSample(operation));
    }

    private Future<TransactionOutcome> run(TransactionRequest transaction) {
        Future<TransactionOutcome> started = TransactionDriver.run(gateway, transaction);
        return wantedSamples.get() <= 0
                ? started
                : started.onSuccess(result -> transaction
                        .operations()
                        .forEach(item -> offerSample(GatewayRequest.of(item.key(), item.action()))));
    }

    private void offerSample(GatewayRequest operation) {
        if (!SitePlan.isInternal(operation.key()) && wantedSamples.getAndDecrement() > 0) {
            sampleListener.accept(operation);
        }
    }

    /** Vert.x binds the address once, and gives new connections to the loops in turn. */
    Future<HttpServer> listen(SocketAddress address, Optional<Https> https) {
        HttpListenerSettings http = node.settings.http();
        Future<HttpServer> main = listen(api.createServer(https), address, "HTTP_PORT");
        if (http.consulPort().isEmpty()) {
            return main;
        }
        int port = http.consulPort().get();
        HttpServer consul = ConsulApi.createServer(api, https, new HostPort(http.advertisedHost(), port));
        SocketAddress second = SocketAddress.inetSocketAddress(port, http.host());
        return main.compose(listening -> listen(consul, second, "CONSUL_PORT").map(listening));
    }

    private Future<HttpServer> listen(HttpServer server, SocketAddress address, String setting) {
        servers.add(server);
        int port = Math.max(0, address.port());
        return server.listen(address)
                .recover(cause ->
                        Future.failedFuture(new PortUnavailableException(setting, address.host(), port, cause)));
    }

    /** Stops accepting requests, and gives running requests a short time to finish. */
    public Future<Void> close() {
        watchHub.close();
        return FutureSequence.forEachConcurrently(
                servers, open -> open.shutdown(SHUTDOWN_GRACE_SECONDS, TimeUnit.SECONDS));
    }

    /** Calls the listener on this loop for the next client operations that have a result. Any thread may call this. */
    public void sampleOperations(int count, Consumer<GatewayRequest> listener) {
        sampleListener = listener;
        wantedSamples.set(count);
    }

    /** Lets a node without a console tell its users where to find one. */
    void pointToConsole() {
        routes().add(Route.of(HttpMethod.GET, "/", Route.Kind.STATUS, Privilege.ROUTING, request -> {
            String where = node.parts.view().nodes().stream()
                    .filter(other -> other.runsController() && other.health() == NodeHealth.UP)
                    .map(other -> "Open " + other.node().url() + "/ instead.")
                    .findFirst()
                    .orElse("Start a controller, and open its URL.");
            throw new ProblemException(ProblemType.NO_SUCH_PATH, "This worker has no console. " + where);
        }));
    }

    /** Add further routes before the server listens. */
    public ApiRouter routes() {
        return api.routes();
    }

    public Backend backend() {
        return backend;
    }
}
