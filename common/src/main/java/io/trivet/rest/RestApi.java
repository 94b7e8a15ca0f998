package io.trivet.rest;

import io.trivet.gateway.Result;
import io.trivet.memory.MemoryBudget;
import io.trivet.node.VertxTiming;
import io.trivet.rest.data.KnownMap;
import io.trivet.rest.data.LargeValues;
import io.trivet.rest.http.Admission;
import io.trivet.rest.http.Dispatcher;
import io.trivet.rest.http.Route;
import io.trivet.rest.http.RouteTable;
import io.trivet.rest.port.Cluster;
import io.trivet.rest.port.Commands;
import io.trivet.rest.port.Instruments;
import io.trivet.rest.port.Operations;
import io.trivet.rest.port.Ports;
import io.trivet.rest.port.RestSettings;
import io.trivet.rest.port.Watching;
import io.trivet.rest.view.Pace;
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
 * The HTTP interface of one process: {@link #mount} puts its routes on a router, {@link #server} makes a server that
 * treats HTTP as they need it.
 */
public final class RestApi {
    private static final String DOCUMENT = "openapi.yaml";
    /** Operations that take longer than this part of the time they have wait for others. */
    private static final int SLOW_PART = 25;

    private static final String KEYS = "/v1/kv/";
    private static final int CHUNK = 64 << 10;
    private static final int BACKLOG = 1_024;
    private static final String DISABLE_WEBSOCKETS = "vertx.disableWebsockets";
    private static final CharSequence RESOURCE_POLICY = HttpHeaders.createOptimized("Cross-Origin-Resource-Policy");
    private static final CharSequence SAME_ORIGIN = HttpHeaders.createOptimized("same-origin");

    private final Vertx vertx;
    private final RestSettings settings;
    private final Admission admission;
    private final Connections connections;
    private final MemoryBudget headers;
    private final List<Route> routes;
    private final Dispatcher dispatcher;
    private final Commands commands;

    public RestApi(Vertx vertx, Ports ports, Watching watching, RestSettings settings, MemoryBudget memory) {
        // Clients must not be able to take the memory that replication needs.
        MemoryBudget clients = memory.part(memory.limit() * 4 / 5);
        this.vertx = vertx;
        this.commands = ports.commands();
        this.settings = settings;
        this.admission = new Admission(settings.load(), settings.times().timeout() / SLOW_PART, clients);
        this.headers = clients.part(clients.limit() / 4);
        this.connections = new Connections(settings.load());
        String document = document();
        Ports known = ports.with(timed(withMap(ports.cluster(), ports.operations())));
        Ports queued = LargeValues.around(known, admission, VertxTiming.here(vertx), memory);
        this.routes = new Routes(vertx, queued, watching, settings, pace(ports.cluster()), clients).all(() -> document);
        this.dispatcher = new Dispatcher(
                vertx, settings, new RouteTable(routes), admission, ports.instruments(), ports.wallClock());
        measure(ports.instruments());
    }

    /** Ends with the verticle that this belongs to. */
    private Pace pace(Cluster cluster) {
        Pace pace = new Pace(System::nanoTime);
        vertx.setPeriodic(
                Pace.INTERVAL_MILLIS, tick -> pace.note(cluster.progress().left()));
        return pace;
    }

    private static Operations withMap(Cluster cluster, Operations operations) {
        return submission ->
                cluster.map().isPresent() ? operations.submit(submission) : Future.failedFuture(KnownMap.missing());
    }

    /** Has the admission see how long it takes until something is done. */
    private Operations timed(Operations operations) {
        return submission -> {
            long begun = System.nanoTime();
            return operations.submit(submission).onSuccess(result -> {
                // A large value is slow by its size, and has its own queue.
                if (result instanceof Result.Happened && submission.action().largeBytes() == 0) {
                    admission.done(System.nanoTime() - begun);
                }
            });
        };
    }

    private void measure(Instruments instruments) {
        instruments.gauge("http.requests.limit", "Requests for keys that may be under way now", admission::limit);
        instruments.gauge("http.requests.active", "Requests for keys that are under way", admission::requests);
        instruments.gauge(
                "http.content.active.bytes", "Bytes of requests and answers that are under way", admission::bytes);
        instruments.gauge("http.connections", "Clients that are connected", connections::open);
        instruments.count("http.refused", "Requests refused because there was too much to do", admission::refused);
    }

    /** What is under way, and what was refused. */
    Admission admission() {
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
    public HttpServer server(Router router, String host, int port) {
        // There are none here; and as long as there might be, Vert.x itself answers what names another version of HTTP,
        // with a 501. It reads this once, when the first server of the process is made.
        if (System.getProperty(DISABLE_WEBSOCKETS) == null) {
            System.setProperty(DISABLE_WEBSOCKETS, "true");
        }
        return vertx.createHttpServer(options().setHost(host).setPort(port))
                .requestHandler(request -> handle(withResourcePolicy(request), router))
                .invalidRequestHandler(request -> dispatcher.malformed(withResourcePolicy(request)))
                .connectionHandler(connection -> {
                    ConnectionMemory.install(connection, headers);
                    connections.handle(connection);
                });
    }

    /** Pages of other origins must not embed an answer. The header is set here to cover the console's routes too. */
    private static HttpServerRequest withResourcePolicy(HttpServerRequest request) {
        request.response().putHeader(RESOURCE_POLICY, SAME_ORIGIN);
        return request;
    }

    private void handle(HttpServerRequest request, Router router) {
        if (commands.isLeaving()) {
            // A load balancer redirects only new connections. A kept connection would break when this node stops.
            request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
        (isForKey(request) ? dispatcher : router).handle(request);
    }

    /** Nobody but the dispatcher knows these, and they are most by far: the router is spared them. */
    private static boolean isForKey(HttpServerRequest request) {
        return request.uri().startsWith(KEYS);
    }

    private HttpServerOptions options() {
        HttpServerOptions options = new HttpServerOptions()
                .setMaxInitialLineLength(settings.sizes().line())
                .setMaxHeaderSize(settings.sizes().headers())
                .setMaxChunkSize(CHUNK)
                .setHandle100ContinueAutomatically(false)
                .setHttp2ClearTextEnabled(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false);
        options.setAcceptBacklog(BACKLOG)
                .setIdleTimeout((int) settings.times().idle())
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        return options;
    }

    private static String document() {
        try (InputStream in = RestApi.class.getResourceAsStream(DOCUMENT)) {
            if (in == null) {
                throw new IllegalStateException("the archive is incomplete: no " + DOCUMENT);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
