package io.trivet.http;

import io.trivet.core.Scheduler;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.http.backend.AdminClient;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.ReadinessMonitor;
import io.trivet.http.backend.WatchService;
import io.trivet.http.connection.ClientConnections;
import io.trivet.http.secure.Https;
import io.trivet.http.server.ApiRouter;
import io.trivet.http.server.FastPath;
import io.trivet.http.server.HttpDispatcher;
import io.trivet.http.server.RequestQueue;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.LargeValueClassifier;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Assembles the HTTP API on one event loop. */
public final class HttpApi {
    private static final int ACCEPT_BACKLOG = 1_024;

    /** A transaction has several leaders. The request limit compares its latency only with other transactions. */
    private static final int SEVERAL_LEADERS = -1;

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

    public HttpApi(Vertx vertx, Scheduler scheduler, Backend backend, WatchService watchService, HttpResources shared) {
        this.vertx = vertx;
        this.admin = backend.admin();
        this.readiness = watchService.readiness();
        this.settings = shared.settings;
        this.connections = shared.connections;
        RequestQueue queue = shared.newQueue(scheduler);
        Backend checked = backend.with(new Backend.GatewayCalls(
                timed(requiringMap(backend.cluster(), backend.operations()), scheduler, queue),
                checkedTransactions(backend, scheduler, queue)));
        Backend queued =
                LargeValueClassifier.wrap(checked, shared.requestMemory, scheduler, shared.memory, shared.loops);
        this.dispatcher = shared.newDispatcher(vertx, queue, backend);
        this.routes = new ApiRouter(dispatcher);
        new ApiRoutes(routes, vertx, scheduler, queued, watchService, shared).addAll(shared.openApi);
    }

    private static Backend.Operations requiringMap(ClusterInfo cluster, Backend.Operations operations) {
        return operation -> cluster.map().isPresent()
                ? operations.submit(operation)
                : Future.failedFuture(ClusterLookup.noClusterMap());
    }

    /** Reports the latency of each served operation to the queue. */
    private static Backend.Operations timed(Backend.Operations operations, Scheduler scheduler, RequestQueue queue) {
        return operation -> {
            long start = scheduler.nowMillis();
            return operations.submit(operation).onSuccess(result -> {
                // Large values are slow even without overload, and they have their own queue.
                if (result instanceof GatewayResult.Served served
                        && operation.action().largeBytes() == 0) {
                    queue.recordLatency(served.worker(), scheduler.nowMillis() - start);
                }
            });
        };
    }

    /** Requires a cluster map, and reports latencies to the queue. Conflicts and large values are not overload. */
    private static Backend.Transactions checkedTransactions(Backend backend, Scheduler scheduler, RequestQueue queue) {
        return transaction -> {
            if (backend.cluster().map().isEmpty()) {
                return Future.failedFuture(ClusterLookup.noClusterMap());
            }
            long start = scheduler.nowMillis();
            return backend.transactions().run(transaction).onSuccess(result -> {
                if (result instanceof TransactionOutcome.Decided decided
                        && decided.attempts() == 1
                        && LargeValueClassifier.isSmall(transaction, decided)) {
                    queue.recordLatency(SEVERAL_LEADERS, scheduler.nowMillis() - start);
                }
            });
        };
    }

    /** Add further routes before the server listens. */
    public ApiRouter routes() {
        return routes;
    }

    /** Creates a server that is not listening yet. */
    public HttpServer createServer(Optional<Https> https) {
        // With WebSockets enabled, Vert.x answers an unknown HTTP version itself, with 501. It reads this property
        // once, when the JVM's first server is created.
        if (System.getProperty(DISABLE_WEBSOCKETS) == null) {
            System.setProperty(DISABLE_WEBSOCKETS, "true");
        }
        return vertx.createHttpServer(options())
                .requestHandler(request -> routes.handle(withResourcePolicy(request)))
                .invalidRequestHandler(request -> routes.handleMalformed(withResourcePolicy(request)))
                .connectionHandler(connection -> accept(connection, https));
    }

    void accept(HttpConnection connection, Optional<Https> https) {
        connections.accept(connection, https).ifPresent(accepted -> {
            accepted.serveDirectly(new FastPath(dispatcher, routes, connection)::tryServe);
            // A load balancer redirects only new connections.
            accepted.keepOnlyWhile(() -> !admin.isLeaving() && readiness.keepsClients());
        });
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
