package io.trivet.http;

import io.trivet.core.Scheduler;
import io.trivet.http.backend.AdminClient;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.ReadinessMonitor;
import io.trivet.http.backend.WatchService;
import io.trivet.http.connection.ClientConnection;
import io.trivet.http.connection.ClientConnections;
import io.trivet.http.secure.Https;
import io.trivet.http.server.ApiRouter;
import io.trivet.http.server.Dialect;
import io.trivet.http.server.FastPath;
import io.trivet.http.server.HttpDispatcher;
import io.trivet.http.server.RequestMemory;
import io.trivet.http.server.Route;
import io.trivet.http.service.ClusterCalls;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.JsonParserThread;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.QueryWatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Assembles the HTTP API on one event loop. */
public final class HttpApi {
    private static final int ACCEPT_BACKLOG = 1_024;

    private static final String DISABLE_WEBSOCKETS = "vertx.disableWebsockets";
    private static final CharSequence RESOURCE_POLICY = HttpHeaders.createOptimized("Cross-Origin-Resource-Policy");
    private static final CharSequence SAME_ORIGIN = HttpHeaders.createOptimized("same-origin");

    private final Vertx vertx;
    private final HttpApiSettings settings;
    private final ClientConnections connections;
    private final ApiRouter routes;
    private final HttpDispatcher dispatcher;
    private final AdminClient admin;
    private final ReadinessMonitor readiness;
    private final Services services;

    /** The parts of this event loop on which the API of another port builds. */
    public record Services(
            KeyValueService keys,
            Backend backend,
            WatchService watches,
            RequestMemory memory,
            JsonParserThread parser,
            Scheduler scheduler) {
        public QueryWatch.Services forWatches() {
            return new QueryWatch.Services(keys, watches, memory, scheduler);
        }
    }

    public HttpApi(Vertx vertx, Scheduler scheduler, Backend backend, WatchService watchService, HttpResources shared) {
        this.vertx = vertx;
        this.admin = backend.admin();
        this.readiness = watchService.readiness();
        this.settings = shared.settings;
        this.connections = shared.connections;
        Backend checked = requiringMap(backend);
        ClusterCalls.Queues queues = shared.newQueues(scheduler);
        ClusterCalls calls = new ClusterCalls(checked, queues, shared.requestMemory, scheduler);
        this.dispatcher = shared.newDispatcher(vertx, queues.requests(), backend);
        this.routes = new ApiRouter(dispatcher, Dialect.NATIVE);
        KeyValueService keys = new KeyValueService(checked, calls, settings, shared.memory.limits());
        this.services =
                new Services(keys, checked, watchService, shared.requestMemory, new JsonParserThread(vertx), scheduler);
        new ApiRoutes(routes, services, shared).addAll(shared.openApi);
    }

    private static Backend requiringMap(Backend backend) {
        return backend.with(
                operation -> backend.cluster().map().isPresent()
                        ? backend.operations().submit(operation)
                        : Future.failedFuture(ClusterLookup.noClusterMap()),
                transaction -> backend.cluster().map().isPresent()
                        ? backend.transactions().run(transaction)
                        : Future.failedFuture(ClusterLookup.noClusterMap()));
    }

    /** Add further routes before the server listens. */
    public ApiRouter routes() {
        return routes;
    }

    public Services services() {
        return services;
    }

    /** Creates a server that is not listening yet. */
    public HttpServer createServer(Optional<Https> https) {
        return createServer(routes).connectionHandler(connection -> accept(connection, https));
    }

    /** Creates the server of another port. It shares all limits, but has no {@link FastPath}. */
    public HttpServer createServer(Optional<Https> https, Dialect dialect, List<Route> served) {
        ApiRouter router = new ApiRouter(dispatcher, dialect);
        served.forEach(router::add);
        return createServer(router)
                .connectionHandler(opened -> connections.accept(opened, https).ifPresent(this::keepWhileReady));
    }

    private HttpServer createServer(ApiRouter router) {
        // With WebSockets enabled, Vert.x answers an unknown HTTP version itself, with 501. It reads this property
        // once, when the JVM's first server is created.
        if (System.getProperty(DISABLE_WEBSOCKETS) == null) {
            System.setProperty(DISABLE_WEBSOCKETS, "true");
        }
        return vertx.createHttpServer(options())
                .requestHandler(request -> router.handle(withResourcePolicy(request)))
                .invalidRequestHandler(request -> router.handleMalformed(withResourcePolicy(request)));
    }

    void accept(HttpConnection connection, Optional<Https> https) {
        connections.accept(connection, https).ifPresent(accepted -> {
            accepted.serveDirectly(new FastPath(dispatcher, routes, connection)::tryServe);
            keepWhileReady(accepted);
        });
    }

    /** A load balancer redirects only new connections. */
    private void keepWhileReady(ClientConnection connection) {
        connection.keepOnlyWhile(() -> !admin.isLeaving() && readiness.keepsClients());
    }

    /** Stops other origins from embedding responses. The header is set here to cover the console's routes too. */
    private static HttpServerRequest withResourcePolicy(HttpServerRequest request) {
        request.response().putHeader(RESOURCE_POLICY, SAME_ORIGIN);
        return request;
    }

    private HttpServerOptions options() {
        HttpServerOptions options = new HttpServerOptions()
                .setHandle100ContinueAutomatically(false)
                .setHttp2ClearTextEnabled(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false);
        options.setAcceptBacklog(ACCEPT_BACKLOG)
                .setIdleTimeout((int) settings.timeouts().idleMillis())
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        return options;
    }
}
