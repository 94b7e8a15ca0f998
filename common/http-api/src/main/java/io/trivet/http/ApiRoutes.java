package io.trivet.http;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.trivet.auth.Authenticator;
import io.trivet.auth.Privilege;
import io.trivet.core.Scheduler;
import io.trivet.core.topology.StoredUsers;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.WatchService;
import io.trivet.http.endpoint.AdminEndpoints;
import io.trivet.http.endpoint.BackupEndpoints;
import io.trivet.http.endpoint.BatchEndpoint;
import io.trivet.http.endpoint.ClusterEndpoints;
import io.trivet.http.endpoint.JsonApiKeyEndpoints;
import io.trivet.http.endpoint.JsonApiStatusEndpoints;
import io.trivet.http.endpoint.KeyEndpoints;
import io.trivet.http.endpoint.ListEndpoint;
import io.trivet.http.endpoint.LongPollEndpoint;
import io.trivet.http.endpoint.MonitoringEndpoints;
import io.trivet.http.endpoint.PartitionEndpoint;
import io.trivet.http.endpoint.PrefixEndpoints;
import io.trivet.http.endpoint.QuotaEndpoints;
import io.trivet.http.endpoint.RebalanceEstimator;
import io.trivet.http.endpoint.RecoverEndpoint;
import io.trivet.http.endpoint.RoutingEndpoint;
import io.trivet.http.endpoint.ScrubEndpoint;
import io.trivet.http.endpoint.TextApiEndpoints;
import io.trivet.http.endpoint.UserEndpoints;
import io.trivet.http.endpoint.WatchEndpoint;
import io.trivet.http.history.HistoryEndpoints;
import io.trivet.http.history.HistoryRuleEndpoints;
import io.trivet.http.lock.LockEndpoints;
import io.trivet.http.lock.LockParameters;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ApiRouter;
import io.trivet.http.server.Route;
import io.trivet.http.server.Route.Disconnects;
import io.trivet.http.server.Route.Endpoint;
import io.trivet.http.server.Route.Kind;
import io.trivet.http.service.AcksAllWaiter;
import io.trivet.http.service.JsonParserThread;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.site.CausalSessions;
import io.trivet.http.site.HomeAdvice;
import io.trivet.http.site.LinkEndpoints;
import io.trivet.http.site.PlanEndpoints;
import io.trivet.http.transaction.TransactionEndpoint;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Adds every route to the router, with its privilege, endpoint, body limit, query parameters and conditions. */
final class ApiRoutes {
    private static final String[] LIST_PARAMETERS = {
        "prefix",
        "start",
        "end",
        "reverse",
        "delimiter",
        "after",
        "limit",
        "values",
        "conflicts",
        "deleted",
        "consistency",
        "timeout",
        "wait"
    };
    private static final int NO_BODY = 0;
    private static final int MAX_RECOVER_BYTES = 64 << 10;
    private static final String KEY = "/v1/kv/{key}";

    private final Scheduler scheduler;
    private final Backend backend;
    private final WatchService watchService;
    private final HttpApiSettings settings;
    private final RebalanceEstimator rebalance;
    private final MemoryBudget memory;
    private final BackupEndpoints backups;
    private final KeyValueService service;
    private final ListEndpoint lists;
    private final LockEndpoints locks;
    private final AcksAllWaiter replication;
    private final JsonParserThread parser;
    private final TransactionEndpoint transactions;
    private final CausalSessions sessions;
    private final HomeAdvice homes;
    private final Authenticator authenticator;
    private final ApiRouter router;

    ApiRoutes(ApiRouter router, HttpApi.Services services, HttpResources shared) {
        this.router = router;
        this.scheduler = services.scheduler();
        this.backend = services.backend();
        this.watchService = services.watches();
        this.settings = shared.settings;
        this.authenticator = shared.authenticator;
        this.rebalance = shared.rebalance;
        this.memory = shared.newEventMemory();
        this.backups = new BackupEndpoints(backend, scheduler, shared.backups);
        this.service = services.keys();
        this.lists = new ListEndpoint(services.forWatches());
        this.locks = new LockEndpoints(service, watchService, scheduler, shared.lockWaiters);
        this.replication = new AcksAllWaiter(backend);
        this.parser = services.parser();
        this.homes = new HomeAdvice(backend);
        this.transactions = new TransactionEndpoint(service, parser, shared.transactions, homes);
        this.sessions = new CausalSessions(backend, scheduler);
    }

    void addAll(byte[] openApi) {
        addNativeApi();
        addLocks();
        addHistories();
        addJsonApi();
        addTextApi();
        addClusterStatus();
        addAdminCommands();
        addBackups();
        addSites();
        addProbes(openApi);
    }

    private void addNativeApi() {
        Endpoint read =
                new LongPollEndpoint(inSession(KeyEndpoints::get), KeyEndpoints::key, service, watchService, scheduler);
        router.add(dataRoute(GET, KEY, read)
                .withParameters("consistency", "worker", "versions", "timeout", "wait")
                .withConditions()
                .withDisconnects(Disconnects.NOTICED_WHILE_WAITING));
        conditional(PUT, KEY, settings.sizes().value(), inSession(KeyEndpoints::put), "ttl", "acks", "timeout");
        conditional(DELETE, KEY, NO_BODY, inSession(KeyEndpoints::delete), "timeout");
        conditional(
                POST,
                KEY + "/increment",
                NO_BODY,
                inSession(KeyEndpoints::postIncrement),
                "by",
                "acks",
                "timeout",
                "increment",
                "touch",
                "ttl",
                "min",
                "max");
        Endpoint post = inSession(KeyEndpoints::post);
        conditional(POST, KEY, NO_BODY, post, "increment", "touch", "ttl", "min", "max", "acks", "timeout");
        noticing(Disconnects.NOTICED_WHILE_WAITING, GET, "/v1/kv", lists, LIST_PARAMETERS);
        PrefixEndpoints prefixes = new PrefixEndpoints(service, scheduler);
        noticing(Disconnects.NOTICED, DELETE, "/v1/kv", prefixes::delete, "prefix", "start", "end", "after", "timeout");
        data(GET, "/v1/count", prefixes::count, "prefix", "start", "end", "after", "histories", "timeout");
        data(POST, "/v1/batch", settings.sizes().batch(), new BatchEndpoint(service, parser, homes), "timeout");
        data(POST, "/v1/txn", settings.sizes().batch(), transactions, "timeout");
        Endpoint watch = new WatchEndpoint(watchService, backend.cluster(), scheduler, memory);
        router.add(Route.of(GET, "/v1/watch", Kind.STATUS, Privilege.KEYS, CausalSessions.refuseIn(watch))
                .withParameters("prefix", "values", "since", "heartbeat"));
    }

    private Endpoint inSession(BiFunction<KeyEndpoints, ApiRequest, Future<ApiResponse>> method) {
        return sessions.allowIn(service, through -> {
            KeyEndpoints keys = new KeyEndpoints(through, replication);
            return request -> method.apply(keys, request);
        });
    }

    private void addLocks() {
        String lock = "/v1/locks/{name}";
        noticing(
                Disconnects.NOTICED,
                POST,
                lock,
                locks::acquire,
                "prefix",
                "lease",
                "permits",
                "owner",
                "timeout",
                "wait");
        data(PUT, lock, locks::renew, "prefix", LockParameters.LEASE_ID, "timeout");
        data(DELETE, lock, locks::release, "prefix", LockParameters.LEASE_ID, "timeout");
        noticing(
                Disconnects.NOTICED_WHILE_WAITING,
                GET,
                lock,
                new LongPollEndpoint(locks::show, LockParameters::key, service, watchService, scheduler),
                "prefix",
                "timeout",
                "wait");
        data(GET, "/v1/locks", locks::list, "prefix", "after", "limit", "timeout");
    }

    private void addHistories() {
        HistoryRuleEndpoints rules = new HistoryRuleEndpoints(backend, scheduler);
        router.add(Route.of(GET, "/v1/history-rules", Kind.ADMIN, Privilege.BACKUP, rules::list));
        keyAdmin(PUT, "/v1/history-rules", rules::keep, "prefix", "versions", "for", "timeout");
        keyAdmin(DELETE, "/v1/history-rules", rules::stop, "prefix", "timeout");
        HistoryEndpoints histories = new HistoryEndpoints(service, rules);
        data(GET, "/v1/history/{key}", histories::show, "timeout");
        data(GET, "/v1/undo", histories::plan, "key", "prefix", "to", "after", "timeout");
        router.add(Route.of(DELETE, "/v1/history/{key}", Kind.DATA, Privilege.KEY_ADMIN, histories::erase)
                .withParameters("timeout"));
    }

    private void addJsonApi() {
        JsonApiKeyEndpoints values = new JsonApiKeyEndpoints(service, replication, parser);
        data(GET, "/kv/{key}", values::getByPath, "consistency", "worker", "timeout");
        conditional(PUT, "/kv/{key}", settings.sizes().batch(), values::putByPath, "timeout");
        conditional(DELETE, "/kv/{key}", NO_BODY, values::deleteByPath, "timeout");
        data(GET, "/kv", values::getByQuery, "key", "consistency", "worker", "timeout");
        conditional(PUT, "/kv", settings.sizes().batch(), values::putByBody, "timeout");
        conditional(DELETE, "/kv", NO_BODY, values::deleteByQuery, "key", "timeout");
        data(GET, "/keys", values::listWorkerKeys, "worker", "after", "limit", "timeout");

        JsonApiStatusEndpoints node = new JsonApiStatusEndpoints(backend.cluster(), backend.telemetry());
        status(Privilege.ROUTING, "/nodes", request -> node.workers());
        status(Privilege.ROUTING, "/workers", request -> node.workers());
        status(Privilege.MONITOR, "/status", request -> node.status());
        withoutToken("/health", node::health);
    }

    private void addTextApi() {
        TextApiEndpoints text = new TextApiEndpoints(service, replication, backend.cluster());
        status(Privilege.ROUTING, "/api/kv/workers", request -> text.workers());
        data(GET, "/api/kv/worker/{id}", text::listWorkerEntries, "after", "limit", "timeout");
        data(GET, "/api/kv/{key}", text::get, "consistency", "worker", "timeout");
        conditional(PUT, "/api/kv/{key}", settings.sizes().value(), text::put, "timeout");
        conditional(POST, "/api/kv/{key}", settings.sizes().value(), text::post, "timeout");
    }

    private void addClusterStatus() {
        ClusterEndpoints cluster = new ClusterEndpoints(backend.cluster(), rebalance);
        status(Privilege.ROUTING, "/v1/cluster", request -> cluster.overview());
        status(Privilege.ROUTING, "/v1/workers", request -> cluster.workers());
        status(Privilege.ROUTING, "/v1/workers/{id}", cluster::worker);
        status(
                Privilege.ROUTING,
                "/v1/partitions",
                new PartitionEndpoint(backend.cluster())::list,
                "state",
                "after",
                "limit");
        status(Privilege.ROUTING, "/v1/mapping", cluster::mapping, "key");
        status(Privilege.ROUTING, "/mapping", cluster::jsonApiMapping, "key");
        status(Privilege.ROUTING, "/map", cluster::jsonApiMapping, "key");
    }

    private void addAdminCommands() {
        AdminEndpoints commands =
                new AdminEndpoints(backend, rebalance, settings.timeouts().requestMillis());
        admin(POST, "/v1/workers/{id}/drain", NO_BODY, commands::drain, "timeout", "map_version");
        admin(POST, "/v1/workers/{id}/undrain", NO_BODY, commands::undrain, "timeout", "map_version");
        admin(DELETE, "/v1/workers/{id}", NO_BODY, commands::remove, "timeout", "map_version");
        admin(POST, "/v1/rebalance", NO_BODY, commands::rebalance, "timeout");
        admin(POST, "/rebalance", NO_BODY, commands::rebalance, "timeout");
        admin(POST, "/v1/upgrade/finalize", NO_BODY, commands::finalizeUpgrade, "timeout");
        admin(POST, "/v1/leave", NO_BODY, commands::leave, "timeout");
        admin(POST, "/v1/recover", MAX_RECOVER_BYTES, new RecoverEndpoint(commands, backend.cluster()), "timeout");
        ScrubEndpoint scrub = new ScrubEndpoint(backend);
        admin(POST, "/v1/scrub", NO_BODY, request -> scrub.step(request, false), "after", "timeout");
        admin(POST, "/v1/scrub/resolve", NO_BODY, request -> scrub.step(request, true), "after", "timeout");
        QuotaEndpoints quotas = new QuotaEndpoints(backend.cluster(), commands);
        status(Privilege.ROUTING, "/v1/quotas", quotas::list);
        admin(PUT, "/v1/quotas", NO_BODY, quotas::set, "prefix", "max_bytes", "max_keys", "timeout", "map_version");
        admin(DELETE, "/v1/quotas", NO_BODY, quotas::remove, "prefix", "timeout", "map_version");
        UserEndpoints users = new UserEndpoints(backend, authenticator, commands);
        router.add(Route.of(GET, "/v1/users", Kind.ADMIN, Privilege.BACKUP, users::show));
        admin(PUT, "/v1/users", StoredUsers.MAX_BYTES, users::replace, "version", "timeout");
    }

    private void addBackups() {
        router.add(Route.of(GET, "/v1/backup", Kind.ADMIN, Privilege.BACKUP, backups::backUp)
                .withParameters("prefix"));
        router.add(Route.of(POST, "/v1/backup/done", Kind.ADMIN, Privilege.BACKUP, backups::reportDone));
        keyAdmin(POST, "/v1/restore", backups::prepareRestore, "plan_version", "timeout");
    }

    private void addSites() {
        PlanEndpoints plans = new PlanEndpoints(backend, scheduler);
        router.add(Route.of(GET, "/v1/sites", Kind.STATUS, Privilege.MONITOR, plans::status));
        admin(PUT, "/v1/sites/plan", PlanEndpoints.MAX_PLAN_BYTES, plans::apply, "site", "keep_keys");
        admin(DELETE, "/v1/sites/plan", NO_BODY, plans::leave);
        LinkEndpoints links = new LinkEndpoints(backend, scheduler);
        router.add(Route.of(GET, LinkEndpoints.OFFER_PATH, Kind.STATUS, Privilege.LINK, links::offer)
                .withParameters(LinkEndpoints.FORMAT));
        router.add(Route.of(POST, LinkEndpoints.PULL_PATH, Kind.STATUS, Privilege.LINK, links::pull)
                .withParameters(LinkEndpoints.FORMAT)
                .withBodyLimit(LinkEndpoints.MAX_PULL_BYTES));
    }

    private void addProbes(byte[] openApi) {
        MonitoringEndpoints probes = new MonitoringEndpoints(backend.telemetry(), openApi);
        withoutToken("/health/live", probes::live);
        RoutingEndpoint routing = new RoutingEndpoint(backend.cluster());
        withoutToken("/health/ready", () -> routing.identify(probes.ready()));
        status(Privilege.ROUTING, "/v1/routing", request -> routing.table());
        withoutToken("/openapi.yaml", probes::openApi);
        status(Privilege.MONITOR, "/metrics", request -> probes.metrics());
        router.add(Route.of(GET, "/v1/diagnosis", Kind.STATUS, Privilege.DIAGNOSIS, probes::diagnosis));
        router.add(Route.of(GET, "/v1/activity", Kind.STATUS, Privilege.DIAGNOSIS, probes::activity));
        admin(GET, "/v1/report", NO_BODY, request -> probes.report());
        status(Privilege.ROUTING, "/v1/whoami", probes::whoAmI);
    }

    private void data(HttpMethod method, String path, Endpoint endpoint, String... parameters) {
        data(method, path, NO_BODY, endpoint, parameters);
    }

    private void data(HttpMethod method, String path, int maxBodyBytes, Endpoint endpoint, String... parameters) {
        router.add(dataRoute(method, path, endpoint).withParameters(parameters).withBodyLimit(maxBodyBytes));
    }

    private void conditional(
            HttpMethod method, String path, int maxBodyBytes, Endpoint endpoint, String... parameters) {
        router.add(dataRoute(method, path, endpoint)
                .withParameters(parameters)
                .withConditions()
                .withBodyLimit(maxBodyBytes));
    }

    private void noticing(
            Disconnects disconnects, HttpMethod method, String path, Endpoint endpoint, String... parameters) {
        router.add(dataRoute(method, path, endpoint).withParameters(parameters).withDisconnects(disconnects));
    }

    private Route dataRoute(HttpMethod method, String path, Endpoint endpoint) {
        Endpoint checked = path.startsWith(KEY) ? endpoint : CausalSessions.refuseIn(endpoint);
        return Route.of(method, path, Kind.DATA, Privilege.KEYS, method.equals(GET) ? checked : homes.addTo(checked));
    }

    private void admin(HttpMethod method, String path, int maxBodyBytes, Endpoint endpoint, String... parameters) {
        router.add(Route.of(method, path, Kind.ADMIN, Privilege.ADMIN, endpoint)
                .withParameters(parameters)
                .withBodyLimit(maxBodyBytes));
    }

    private void keyAdmin(HttpMethod method, String path, Endpoint endpoint, String... parameters) {
        router.add(Route.of(method, path, Kind.ADMIN, Privilege.KEY_ADMIN, endpoint)
                .withParameters(parameters));
    }

    private void status(
            Privilege privilege, String path, Function<ApiRequest, ApiResponse> handler, String... parameters) {
        router.add(
                Route.of(GET, path, Kind.STATUS, privilege, request -> Future.succeededFuture(handler.apply(request)))
                        .withParameters(parameters));
    }

    private void withoutToken(String path, Supplier<ApiResponse> handler) {
        router.add(Route.of(GET, path, Kind.STATUS, Privilege.NONE, request -> Future.succeededFuture(handler.get())));
    }
}
