package io.trivet.http;

import io.trivet.auth.Authenticator;
import io.trivet.core.Scheduler;
import io.trivet.core.limit.LimitName;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.FairShares;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.connection.ClientConnections;
import io.trivet.http.endpoint.BackupEndpoints;
import io.trivet.http.endpoint.RebalanceEstimator;
import io.trivet.http.server.HttpAuditor;
import io.trivet.http.server.HttpDispatcher;
import io.trivet.http.server.RequestMemory;
import io.trivet.http.server.RequestQueue;
import io.trivet.http.service.ClusterCalls;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.transaction.TransactionMetrics;
import io.trivet.memory.FairShare;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/** The limits, memory and credentials that the {@link HttpApi}s of one node share. Any event loop may use them. */
public final class HttpResources {
    private static final String OPENAPI_FILE = "openapi.yaml";

    /** The queues of waiting requests get this part of the clients' memory. */
    private static final int QUEUE_DIVISOR = 4;

    /** The two queues for heavy work are smaller by this factor. */
    private static final int HEAVY_QUEUE_DIVISOR = 2;

    private static final int EVENT_DIVISOR = 4;

    /** More values in flight would not raise the throughput. They would only delay small operations. */
    private static final int RUNNING_BYTES_DIVISOR = 24;

    /** A larger heap does not make the workers faster. */
    private static final int MAX_RUNNING_BYTES = 8 << 20;

    final HttpApiSettings settings;
    final Authenticator authenticator;
    final Optional<HttpAuditor> auditor;
    final RequestMemory requestMemory;
    final ClientConnections connections;
    final MemoryBudget memory;
    final int loops;
    final byte[] openApi = readOpenApi();
    final RebalanceEstimator rebalance = new RebalanceEstimator(System::nanoTime);

    final BackupEndpoints.NodeState backups;
    final LongAdder lockWaiters = new LongAdder();
    final TransactionMetrics transactions = new TransactionMetrics();
    private final MemoryBudget clients;
    private final FairShare watchers;
    private final List<HttpDispatcher> dispatchers = new CopyOnWriteArrayList<>();
    private final List<RequestQueue> queues = new CopyOnWriteArrayList<>();
    private final List<RequestQueue> requestQueues = new CopyOnWriteArrayList<>();

    /**
     * @param memory the budget of the whole node
     * @param loops the number of event loops that will serve HTTP
     */
    public HttpResources(
            HttpApiSettings settings,
            int maxWatchers,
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
        this.clients = memory.part(LimitName.HTTP_MEMORY, memory.limit() * 4 / 5);
        long bodyBytes = settings.capacity().bytes();
        // The largest body must fit into the connections' memory, beside the reserve for smaller ones.
        long connectionBytes = Math.min(memory.limit() / 2, bodyBytes + bodyBytes / 4);
        this.connections = new ClientConnections(
                settings,
                clients.part(LimitName.HTTP_CONNECTION_MEMORY, connectionBytes),
                authenticator::hasSeveralUsers);
        this.requestMemory =
                new RequestMemory(clients.part(LimitName.HTTP_REQUEST_MEMORY, bodyBytes), connections.budget());
        this.watchers = new FairShare(
                memory.limits().open(LimitName.HTTP_WATCHERS, maxWatchers), authenticator::hasSeveralUsers);
        this.backups = new BackupEndpoints.NodeState(memory.limits());
    }

    public FairShares shares() {
        return new FairShares(
                watchers, connections.share(), connections.budget().share());
    }

    /** Registers the metrics, and follows the progress of rebalances until the calling verticle is undeployed. */
    public void start(Vertx vertx, ClusterInfo cluster, TelemetrySource telemetry) {
        vertx.setPeriodic(
                RebalanceEstimator.INTERVAL_MILLIS,
                tick -> rebalance.sample(cluster.progress().remaining()));
        telemetry.gauge(
                "http.requests.limit",
                "Current limit on concurrent requests for keys",
                sum(requestQueues, RequestQueue::limit));
        telemetry.gauge(
                "http.requests.waiting",
                "Requests for keys that wait for their turn",
                sum(queues, RequestQueue::waiting));
        telemetry.counter("http.fast", "Plain requests for keys that took the fast path", this::fastRequests);
        telemetry.gauge("lock.waiters", "Requests that wait for a lock", lockWaiters::sum);
        backups.registerMetrics(telemetry);
        transactions.register(telemetry);
    }

    private long fastRequests() {
        return dispatchers.stream().mapToLong(HttpDispatcher::fastRequests).sum();
    }

    private static LongSupplier sum(List<RequestQueue> queues, ToIntFunction<RequestQueue> value) {
        return () -> queues.stream().mapToInt(value).sum();
    }

    ClusterCalls.Queues newQueues(Scheduler scheduler) {
        RequestQueue requests = newQueue(scheduler, LimitName.HTTP_REQUESTS, 1);
        requestQueues.add(requests);
        return new ClusterCalls.Queues(
                requests,
                newQueue(scheduler, LimitName.HTTP_BULK_REQUESTS, HEAVY_QUEUE_DIVISOR),
                newQueue(scheduler, LimitName.HTTP_TRANSFERS, HEAVY_QUEUE_DIVISOR),
                newQueue(scheduler, LimitName.HTTP_SNAPSHOTS, HEAVY_QUEUE_DIVISOR));
    }

    private RequestQueue newQueue(Scheduler scheduler, LimitName name, int divisor) {
        // A full queue must leave connections for refusals, which cost far less than new connections.
        int maxWaiting = settings.capacity().connections() * 3 / 4;
        RequestQueue queue = new RequestQueue(
                scheduler,
                memory.limits(),
                name,
                new RequestQueue.Size(
                        Math.max(1, settings.capacity().requests() / divisor / loops),
                        Math.min(MAX_RUNNING_BYTES, memory.limit() / RUNNING_BYTES_DIVISOR) / loops,
                        maxWaiting / divisor / loops,
                        clients.limit() / QUEUE_DIVISOR / divisor / loops),
                authenticator::hasSeveralUsers);
        queues.add(queue);
        return queue;
    }

    HttpDispatcher newDispatcher(Vertx vertx, RequestQueue queue, Backend backend) {
        HttpDispatcher dispatcher = new HttpDispatcher(
                vertx,
                settings,
                authenticator,
                auditor,
                requestMemory,
                queue,
                request -> RequestFieldParser.timeoutMillis(
                        request.query(), settings.timeouts().requestMillis()),
                backend);
        dispatchers.add(dispatcher);
        return dispatcher;
    }

    /** Each event loop has its own share for event streams, because it can disconnect only its own slow clients. */
    MemoryBudget newEventMemory() {
        return clients.part(LimitName.HTTP_EVENT_MEMORY, clients.limit() / EVENT_DIVISOR / loops);
    }

    private static byte[] readOpenApi() {
        try (InputStream in = HttpResources.class.getResourceAsStream(OPENAPI_FILE)) {
            if (in == null) {
                throw new IllegalStateException("the jar does not contain " + OPENAPI_FILE);
            }
            return in.readAllBytes();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
