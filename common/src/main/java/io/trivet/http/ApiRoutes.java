package io.trivet.http;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.trivet.core.planning.AdminCommand;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.backend.WatchService;
import io.trivet.http.endpoint.AdminEndpoints;
import io.trivet.http.endpoint.AllReplicas;
import io.trivet.http.endpoint.BatchEndpoint;
import io.trivet.http.endpoint.ClusterEndpoints;
import io.trivet.http.endpoint.Counting;
import io.trivet.http.endpoint.DeleteEnvelope;
import io.trivet.http.endpoint.DeleteKey;
import io.trivet.http.endpoint.EntriesOfWorker;
import io.trivet.http.endpoint.GetEnvelope;
import io.trivet.http.endpoint.GetKey;
import io.trivet.http.endpoint.GetText;
import io.trivet.http.endpoint.HealthView;
import io.trivet.http.endpoint.IncrementKey;
import io.trivet.http.endpoint.JsonStatusEndpoints;
import io.trivet.http.endpoint.JsonValueEndpoints;
import io.trivet.http.endpoint.KeyEndpoints;
import io.trivet.http.endpoint.KeyWaitEndpoint;
import io.trivet.http.endpoint.KeysOfWorker;
import io.trivet.http.endpoint.Leave;
import io.trivet.http.endpoint.ListKeysEndpoint;
import io.trivet.http.endpoint.MappingView;
import io.trivet.http.endpoint.PartitionEndpoint;
import io.trivet.http.endpoint.ProbeEndpoints;
import io.trivet.http.endpoint.ProgressJson;
import io.trivet.http.endpoint.PutKey;
import io.trivet.http.endpoint.Rebalance;
import io.trivet.http.endpoint.RebalanceTracker;
import io.trivet.http.endpoint.RecoverEndpoint;
import io.trivet.http.endpoint.StatusView;
import io.trivet.http.endpoint.TextEndpoints;
import io.trivet.http.endpoint.TextView;
import io.trivet.http.endpoint.WatchEndpoint;
import io.trivet.http.endpoint.WorkerOrder;
import io.trivet.http.endpoint.WorkerView;
import io.trivet.http.endpoint.WorkersText;
import io.trivet.http.endpoint.WorkersView;
import io.trivet.http.server.Route;
import io.trivet.http.server.Route.Kind;
import io.trivet.http.service.JsonParserThread;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.ReplicaAcknowledgement;
import io.trivet.memory.MemoryBudget;
import io.trivet.server.VertxScheduler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Every route there is, on one page. Where two fit a path, the first one counts. */
final class ApiRoutes {
    /** The names of many workers. */
    private static final int RECOVER_BYTES = 64 << 10;

    private final Backend ports;
    private final HttpApiSettings settings;
    private final KeyValueService data;
    private final ReplicaAcknowledgement replication;
    private final ProgressJson progress;
    private final WatchService watching;
    private final Vertx vertx;
    private final MemoryBudget memory;
    private final JsonParserThread parser;
    private final List<Route> routes = new ArrayList<>();

    ApiRoutes(
            Vertx vertx,
            Backend ports,
            WatchService watching,
            HttpApiSettings settings,
            RebalanceTracker pace,
            MemoryBudget memory) {
        this.memory = memory;
        this.parser = new JsonParserThread(vertx);
        this.vertx = vertx;
        this.ports = ports;
        this.watching = watching;
        this.settings = settings;
        this.data = new KeyValueService(ports, settings);
        this.replication = new ReplicaAcknowledgement(ports);
        this.progress = new ProgressJson(ports.cluster(), pace);
    }

    List<Route> all(Supplier<String> openApi) {
        nativeFace();
        envelopeFace();
        textFace();
        views();
        orders();
        probes(openApi);
        return List.copyOf(routes);
    }

    private void nativeFace() {
        AllReplicas allReplicas = new AllReplicas(data, replication);
        Counting counting = new Counting(allReplicas);
        KeyEndpoints post = new KeyEndpoints(data, counting);
        int value = settings.sizes().value();
        int batch = settings.sizes().batch();
        String key = "/v1/kv/{key}";
        Route.Endpoint get = new KeyWaitEndpoint(new GetKey(data), watching, vertx);
        routes.add(Route.of(GET, key, Kind.DATA, get)
                .withParameters("consistency", "worker", "timeout", KeyWaitEndpoint.WAIT)
                .withWaitParameter(KeyWaitEndpoint.WAIT));
        data(PUT, key, value, new PutKey(data, allReplicas), "ttl", "acks", "timeout");
        data(DELETE, key, new DeleteKey(data), "timeout");
        IncrementKey increment = new IncrementKey(post, counting);
        data(POST, key + "/increment", increment, "by", "acks", "timeout", "increment", "touch", "ttl");
        data(POST, key, post, "increment", "touch", "ttl", "acks", "timeout");
        data(
                GET,
                "/v1/kv",
                new ListKeysEndpoint(data, ports.listing()),
                "prefix",
                "after",
                "limit",
                "values",
                "timeout");
        data(POST, "/v1/batch", batch, new BatchEndpoint(data, parser), "timeout");
        WatchEndpoint watch =
                new WatchEndpoint(watching, ports.cluster(), VertxScheduler.forCurrentEventLoop(vertx), memory);
        view("/v1/watch", watch, "prefix", "values", "since");
    }

    private void envelopeFace() {
        int content = settings.sizes().batch();
        data(GET, "/kv/{key}", GetEnvelope.byPath(data), "consistency", "worker", "timeout");
        data(PUT, "/kv/{key}", content, new JsonValueEndpoints(data, replication, parser, true), "timeout");
        data(DELETE, "/kv/{key}", DeleteEnvelope.byPath(data), "timeout");
        data(GET, "/kv", GetEnvelope.byQuery(data), "key", "consistency", "worker", "timeout");
        data(PUT, "/kv", content, new JsonValueEndpoints(data, replication, parser, false), "timeout");
        data(DELETE, "/kv", DeleteEnvelope.byQuery(data), "key", "timeout");
        data(GET, "/keys", new KeysOfWorker(data), "worker", "after", "limit", "timeout");
    }

    private void textFace() {
        int value = settings.sizes().value();
        view("/api/kv/workers", new WorkersText(ports.cluster()));
        data(GET, "/api/kv/worker/{id}", new EntriesOfWorker(data), "after", "limit", "timeout");
        data(GET, "/api/kv/{key}", new GetText(data), "consistency", "worker", "timeout");
        data(PUT, "/api/kv/{key}", value, new TextEndpoints(data, replication, 201), "timeout");
        data(POST, "/api/kv/{key}", value, new TextEndpoints(data, replication, 200), "timeout");
    }

    private void views() {
        ClusterInfo cluster = ports.cluster();
        view("/v1/cluster", new ClusterEndpoints(cluster, progress));
        view("/v1/workers", new WorkersView(cluster));
        view("/v1/workers/{id}", new WorkerView(cluster));
        view("/v1/partitions", new PartitionEndpoint(cluster), "state", "after", "limit");
        view("/v1/mapping", new MappingView(cluster, "preferred_leader"), "key");
        view("/mapping", new MappingView(cluster, "primary"), "key");
        view("/map", new MappingView(cluster, "primary"), "key");
        view("/nodes", new JsonStatusEndpoints(cluster));
        view("/workers", new JsonStatusEndpoints(cluster));
        view("/status", new StatusView(cluster, ports.telemetry()));
    }

    private void orders() {
        ClusterInfo cluster = ports.cluster();
        AdminEndpoints giving =
                new AdminEndpoints(ports.admin(), progress, settings.timeouts().requestMillis());
        String worker = "/v1/workers/{id}";
        order(POST, worker + "/drain", 0, new WorkerOrder(giving, cluster, AdminCommand.Drain::new));
        order(POST, worker + "/undrain", 0, new WorkerOrder(giving, cluster, AdminCommand.Undrain::new));
        order(DELETE, worker, 0, new WorkerOrder(giving, cluster, AdminCommand.Remove::new));
        order(POST, "/v1/rebalance", 0, new Rebalance(giving));
        order(POST, "/rebalance", 0, new Rebalance(giving));
        order(POST, "/v1/leave", 0, new Leave(ports.admin(), settings.timeouts().requestMillis()));
        order(POST, "/v1/recover", RECOVER_BYTES, new RecoverEndpoint(giving, cluster));
    }

    private void probes(Supplier<String> openApi) {
        TelemetrySource instruments = ports.telemetry();
        open("/health/live", new ProbeEndpoints(instruments::live));
        open("/health/ready", new ProbeEndpoints(instruments::ready));
        open("/health", new HealthView(ports.cluster(), instruments));
        open("/openapi.yaml", new TextView("application/yaml", openApi));
        view("/metrics", new TextView("text/plain; version=0.0.4; charset=utf-8", instruments::scrape));
    }

    private void data(HttpMethod method, String path, Route.Endpoint endpoint, String... parameters) {
        data(method, path, 0, endpoint, parameters);
    }

    private void data(HttpMethod method, String path, int contentLimit, Route.Endpoint endpoint, String... parameters) {
        routes.add(Route.of(method, path, Kind.DATA, endpoint)
                .withParameters(parameters)
                .withBodyLimit(contentLimit));
    }

    private void order(HttpMethod method, String path, int contentLimit, Route.Endpoint endpoint) {
        routes.add(Route.of(method, path, Kind.ADMIN, endpoint)
                .withParameters("timeout")
                .withBodyLimit(contentLimit));
    }

    private void view(String path, Route.Endpoint endpoint, String... parameters) {
        routes.add(Route.of(GET, path, Kind.STATUS, endpoint).withParameters(parameters));
    }

    private void open(String path, Route.Endpoint endpoint) {
        routes.add(Route.of(GET, path, Kind.PUBLIC, endpoint));
    }
}
