package io.trivet.http;

import io.trivet.auth.Authenticator;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.endpoint.RebalanceEstimator;
import io.trivet.http.server.HttpAuditor;
import io.trivet.http.server.HttpDispatcher;
import io.trivet.http.server.RequestLimiter;
import io.trivet.http.server.RouteTable;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The limits, memory and credentials that the {@link HttpApi}s of one node share. Any event loop may use them. */
public final class HttpResources {
    private static final String OPENAPI_FILE = "openapi.yaml";

    /** An operation counts as slow if it takes longer than the default timeout divided by this number. */
    private static final int SLOW_TIMEOUT_DIVISOR = 25;

    final HttpApiSettings settings;
    final Authenticator authenticator;
    final Optional<HttpAuditor> auditor;
    final RequestLimiter limiter;
    final ConnectionLimiter connections;
    final MemoryBudget memory;
    final MemoryBudget headerMemory;
    final int loops;
    final String openApi = readOpenApi();
    final RebalanceEstimator rebalance = new RebalanceEstimator(System::nanoTime);

    private final MemoryBudget clients;
    private final List<HttpDispatcher> dispatchers = new CopyOnWriteArrayList<>();

    /**
     * @param memory the budget of the whole node
     * @param loops the number of event loops that will serve HTTP
     */
    public HttpResources(
            HttpApiSettings settings,
            Authenticator authenticator,
            Optional<HttpAuditor> auditor,
            MemoryBudget memory,
            int loops) {
        this.settings = settings;
        this.authenticator = authenticator;
        this.auditor = auditor;
        this.memory = memory;
        this.loops = loops;
        // Clients must not be able to take the memory that replication needs.
        this.clients = memory.part(memory.limit() * 4 / 5);
        this.limiter = new RequestLimiter(
                settings.capacity(), settings.timeouts().requestMillis() / SLOW_TIMEOUT_DIVISOR, clients);
        this.headerMemory = clients.part(clients.limit() / 4);
        this.connections = new ConnectionLimiter(settings.capacity());
    }

    /** Registers the metrics, and follows the progress of rebalances until the calling verticle is undeployed. */
    public void start(Vertx vertx, ClusterInfo cluster, TelemetrySource telemetry) {
        vertx.setPeriodic(
                RebalanceEstimator.INTERVAL_MILLIS,
                tick -> rebalance.sample(cluster.progress().remaining()));
        telemetry.gauge("http.requests.limit", "Current limit on concurrent requests for keys", limiter::limit);
        telemetry.gauge("http.requests.active", "Requests for keys in progress", limiter::requests);
        telemetry.gauge("http.content.active.bytes", "Bytes held by request and response bodies", limiter::bytes);
        telemetry.gauge("http.connections", "Open HTTP connections", connections::open);
        telemetry.counter("http.refused", "Requests rejected because this node was overloaded", limiter::refused);
        telemetry.counter("http.fast", "Plain requests for keys that took the fast path", this::fastRequests);
    }

    private long fastRequests() {
        return dispatchers.stream().mapToLong(HttpDispatcher::fastRequests).sum();
    }

    HttpDispatcher newDispatcher(Vertx vertx, RouteTable routes, Backend backend) {
        HttpDispatcher dispatcher = new HttpDispatcher(
                vertx, settings, routes, authenticator, auditor, limiter, backend.telemetry(), backend.wallClock());
        dispatchers.add(dispatcher);
        return dispatcher;
    }

    /** Each event loop has its own share for event streams, because it can disconnect only its own slow clients. */
    MemoryBudget shareOfClientMemory() {
        return clients.part(clients.limit() / loops);
    }

    private static String readOpenApi() {
        try (InputStream in = HttpResources.class.getResourceAsStream(OPENAPI_FILE)) {
            if (in == null) {
                throw new IllegalStateException("the jar does not contain " + OPENAPI_FILE);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
