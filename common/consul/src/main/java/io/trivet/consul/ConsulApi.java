package io.trivet.consul;

import io.trivet.auth.Privilege;
import io.trivet.http.HttpApi;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.secure.Https;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import io.trivet.http.service.ClusterLookup;
import io.trivet.settings.HostPort;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Assembles the routes of {@code CONSUL_PORT} on one event loop, and answers the questions about this node. */
public final class ConsulApi {
    static final ProblemException NOT_READY =
            new ProblemException(ProblemType.UNAVAILABLE, "This node is not ready. Use another node.");

    private static final String KEY = "/v1/kv/{key}";
    private static final String DATACENTER = "dc1";
    private static final int SMALL_BODY_BYTES = 1 << 10;

    /** Clients add these to any request. Go's client does so even with {@code wait}. */
    private static final String[] COMMON_PARAMETERS = {"dc", "token", "stale", "consistent", "pretty", "wait"};

    private final HttpApi.Services services;
    private final List<Route> routes = new ArrayList<>();

    private ConsulApi(HttpApi.Services services) {
        this.services = services;
    }

    /** Creates a server that is not listening yet. Other machines reach it at the address. */
    public static HttpServer createServer(HttpApi api, Optional<Https> https, HostPort address) {
        return api.createServer(https, ConsulDialect.DIALECT, new ConsulApi(api.services()).routes(address));
    }

    private List<Route> routes(HostPort address) {
        HttpApiSettings.Sizes sizes = services.keys().settings().sizes();
        data(HttpMethod.GET, KEY, 0, new ReadEndpoint(services), "raw", "recurse", "keys", "separator", "index");

        WriteEndpoints writes = new WriteEndpoints(services);
        data(HttpMethod.PUT, KEY, sizes.value(), writes::put, "flags", "cas", "acquire", "release");
        data(HttpMethod.DELETE, KEY, SMALL_BODY_BYTES, writes::delete, "cas", "recurse");
        data(HttpMethod.PUT, "/v1/txn", sizes.batch(), writes::transaction);

        SessionEndpoints sessions = new SessionEndpoints(services);
        data(HttpMethod.PUT, "/v1/session/create", SMALL_BODY_BYTES, sessions::create);
        add(Route.Kind.RENEWAL, HttpMethod.PUT, "/v1/session/renew/{name}", SMALL_BODY_BYTES, sessions::renew);
        data(HttpMethod.PUT, "/v1/session/destroy/{name}", SMALL_BODY_BYTES, sessions::destroy);
        data(HttpMethod.GET, "/v1/session/info/{name}", 0, sessions::info);
        data(HttpMethod.GET, "/v1/session/list", 0, sessions::list);

        status("/v1/status/leader", Privilege.NONE, () -> leader(address));
        status("/v1/agent/self", Privilege.ROUTING, () -> self(address));
        return routes;
    }

    private void data(HttpMethod method, String path, int maxBodyBytes, Route.Endpoint endpoint, String... own) {
        add(Route.Kind.DATA, method, path, maxBodyBytes, endpoint, own);
    }

    private void add(
            Route.Kind kind, HttpMethod method, String path, int maxBodyBytes, Route.Endpoint endpoint, String... own) {
        routes.add(Route.of(method, path, kind, Privilege.KEYS, checked(endpoint))
                .withParameters(Stream.concat(Stream.of(COMMON_PARAMETERS), Stream.of(own))
                        .toArray(String[]::new))
                .withDisconnects(Route.Disconnects.NOTICED)
                .withBodyLimit(maxBodyBytes));
    }

    private void status(String path, Privilege privilege, Supplier<Object> json) {
        Route.Endpoint endpoint = request -> Future.succeededFuture(ConsulDialect.json(200, json.get()));
        routes.add(Route.of(HttpMethod.GET, path, Route.Kind.STATUS, privilege, checked(endpoint))
                .withParameters(COMMON_PARAMETERS));
    }

    private Route.Endpoint checked(Route.Endpoint endpoint) {
        return request -> {
            ClusterLookup.requireMap(services.backend().cluster());
            if (!List.of("", DATACENTER).contains(request.query().get("dc").orElse(""))
                    || Stream.of("X-Consul-Namespace", "X-Consul-Partition").anyMatch(request.headers()::contains)) {
                throw ConsulFields.invalid("Trivet has only the datacenter dc1, and no namespaces. Use key prefixes.");
            }
            return endpoint.serve(request);
        };
    }

    private String leader(HostPort address) {
        if (!services.backend().telemetry().ready().isHealthy()) {
            throw NOT_READY;
        }
        return address.toString();
    }

    private JsonObject self(HostPort address) {
        String name = services.backend().cluster().self().node().name();
        return new JsonObject()
                .put("Config", JsonObject.of("Datacenter", DATACENTER, "NodeName", name))
                .put("Member", JsonObject.of("Name", name, "Addr", address.host()));
    }
}
