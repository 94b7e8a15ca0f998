package io.trivet.http;

import io.trivet.core.routing.OperationResult;
import io.trivet.http.backend.AdminClient;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.backend.WatchService;
import io.trivet.http.endpoint.RebalanceTracker;
import io.trivet.http.server.HttpDispatcher;
import io.trivet.http.server.RequestLimiter;
import io.trivet.http.server.Route;
import io.trivet.http.server.RouteTable;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.LargeValueThrottle;
import io.trivet.memory.MemoryBudget;
import io.trivet.server.VertxScheduler;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The HTTP interface of one process: {@link #mount} puts its routes on a router, {@link #createServer} makes a server that
 * treats HTTP as they need it.
 */
public final class HttpApi {
    private static final String OPENAPI_FILE = "openapi.yaml";
    /** Operations that take longer than this part of the time they have wait for others. */
    private static final int SLOW_TIMEOUT_DIVISOR = 25;

    private static final String KEY_PATH_PREFIX = "/v1/kv/";
    private static final int MAX_CHUNK_BYTES = 64 << 10;
    private static final int ACCEPT_BACKLOG = 1_024;
    private static final String DISABLE_WEBSOCKETS = "vertx.disableWebsockets";
    private static final CharSequence RESOURCE_POLICY = HttpHeaders.createOptimized("Cross-Origin-Resource-Policy");
    private static final CharSequence SAME_ORIGIN = HttpHeaders.createOptimized("same-origin");

    private final Vertx vertx;
    private final HttpApiSettings settings;
    private final RequestLimiter admission;
    private final ConnectionLimiter connections;
    private final MemoryBudget headerMemory;
    private final List<Route> routes;
    private final HttpDispatcher dispatcher;
    private final AdminClient admin;

    public HttpApi(Vertx vertx, Backend ports, WatchService watching, HttpApiSettings settings, MemoryBudget memory) {
        // Clients must not be able to take the memory that replication needs.
        MemoryBudget clients = memory.part(memory.limit() * 4 / 5);
        this.vertx = vertx;
        this.admin = ports.admin();
        this.settings = settings;
        this.admission = new RequestLimiter(
                settings.capacity(), settings.timeouts().requestMillis() / SLOW_TIMEOUT_DIVISOR, clients);
        this.headerMemory = clients.part(clients.limit() / 4);
        this.connections = new ConnectionLimiter(settings.capacity());
        String document = readOpenApi();
        Backend checked = ports.with(timed(requiringMap(ports.cluster(), ports.operations())));
        Backend queued = LargeValueThrottle.wrap(checked, admission, VertxScheduler.forCurrentEventLoop(vertx), memory);
        this.routes =
                new ApiRoutes(vertx, queued, watching, settings, pace(ports.cluster()), clients).all(() -> document);
        this.dispatcher = new HttpDispatcher(
                vertx, settings, new RouteTable(routes), admission, ports.telemetry(), ports.wallClock());
        registerMetrics(ports.telemetry());
    }

    /** Ends with the verticle that this belongs to. */
    private RebalanceTracker pace(ClusterInfo cluster) {
        RebalanceTracker pace = new RebalanceTracker(System::nanoTime);
        vertx.setPeriodic(
                RebalanceTracker.INTERVAL_MILLIS,
                tick -> pace.sample(cluster.progress().remaining()));
        return pace;
    }

    private static Backend.Operations requiringMap(ClusterInfo cluster, Backend.Operations operations) {
        return submission -> cluster.map().isPresent()
                ? operations.submit(submission)
                : Future.failedFuture(ClusterLookup.noClusterMap());
    }

    /** Has the admission see how long it takes until something is done. */
    private Backend.Operations timed(Backend.Operations operations) {
        return submission -> {
            long begun = System.nanoTime();
            return operations.submit(submission).onSuccess(result -> {
                // A large value is slow by its size, and has its own queue.
                if (result instanceof OperationResult.Served
                        && submission.action().largeBytes() == 0) {
                    admission.recordLatency(System.nanoTime() - begun);
                }
            });
        };
    }

    private void registerMetrics(TelemetrySource instruments) {
        instruments.gauge("http.requests.limit", "Requests for keys that may be under way now", admission::limit);
        instruments.gauge("http.requests.active", "Requests for keys that are under way", admission::requests);
        instruments.gauge(
                "http.content.active.bytes", "Bytes of requests and answers that are under way", admission::bytes);
        instruments.gauge("http.connections", "Clients that are connected", connections::open);
        instruments.counter("http.refused", "Requests refused because there was too much to do", admission::refused);
    }

    /** What is under way, and what was refused. */
    RequestLimiter admission() {
        return admission;
    }

    List<Route> routes() {
        return routes;
    }

    /**
     * Answers whatever no route before has. Paths are matched as they came, not as the router normalizes them, for a
     * key may hold slashes and dots; so all goes through one handler, which also sees what the router itself would
     * refuse.
     */
    public void mount(Router router) {
        router.route().last().handler(context -> dispatcher.handle(context.request()));
        router.errorHandler(400, context -> dispatcher.handle(context.request()));
        router.errorHandler(404, context -> dispatcher.handle(context.request()));
    }

    /** Not listening yet. The router is one that this was mounted on. */
    public HttpServer createServer(Router router, String host, int port) {
        // There are none here; and as long as there might be, Vert.x itself answers what names another version of HTTP,
        // with a 501. It reads this once, when the first server of the process is made.
        if (System.getProperty(DISABLE_WEBSOCKETS) == null) {
            System.setProperty(DISABLE_WEBSOCKETS, "true");
        }
        return vertx.createHttpServer(options().setHost(host).setPort(port))
                .requestHandler(request -> handle(withResourcePolicy(request), router))
                .invalidRequestHandler(request -> dispatcher.handleMalformed(withResourcePolicy(request)))
                .connectionHandler(connection -> {
                    ConnectionMemory.install(connection, headerMemory);
                    connections.handle(connection);
                });
    }

    /** Pages of other origins must not embed an answer. The header is set here to cover the console's routes too. */
    private static HttpServerRequest withResourcePolicy(HttpServerRequest request) {
        request.response().putHeader(RESOURCE_POLICY, SAME_ORIGIN);
        return request;
    }

    private void handle(HttpServerRequest request, Router router) {
        if (admin.isLeaving()) {
            // A load balancer redirects only new connections. A kept connection would break when this node stops.
            request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
        (isForKey(request) ? dispatcher : router).handle(request);
    }

    /** Nobody but the dispatcher knows these, and they are most by far: the router is spared them. */
    private static boolean isForKey(HttpServerRequest request) {
        return request.uri().startsWith(KEY_PATH_PREFIX);
    }

    private HttpServerOptions options() {
        HttpServerOptions options = new HttpServerOptions()
                .setMaxInitialLineLength(settings.sizes().line())
                .setMaxHeaderSize(settings.sizes().headers())
                .setMaxChunkSize(MAX_CHUNK_BYTES)
                .setHandle100ContinueAutomatically(false)
                .setHttp2ClearTextEnabled(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false);
        options.setAcceptBacklog(ACCEPT_BACKLOG)
                .setIdleTimeout((int) settings.timeouts().idleMillis())
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        return options;
    }

    private static String readOpenApi() {
        try (InputStream in = HttpApi.class.getResourceAsStream(OPENAPI_FILE)) {
            if (in == null) {
                throw new IllegalStateException("the archive is incomplete: no " + OPENAPI_FILE);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
