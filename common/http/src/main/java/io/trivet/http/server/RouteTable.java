package io.trivet.http.server;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Finds the route for a request. The first match wins. */
public final class RouteTable {
    private final List<Route> routes;

    public RouteTable(List<Route> routes) {
        this.routes = new ArrayList<>(routes);
    }

    public void add(Route route) {
        routes.add(route);
    }

    public List<Route> all() {
        return List.copyOf(routes);
    }

    record Match(Route route, String variable) {}

    /** A HEAD request matches the route for GET. */
    Optional<Match> find(HttpMethod method, String path) {
        HttpMethod wanted = method.equals(HttpMethod.HEAD) ? HttpMethod.GET : method;
        for (Route route : routes) {
            if (route.method().equals(wanted)) {
                Optional<String> variable = route.path().match(path);
                if (variable.isPresent()) {
                    return Optional.of(new Match(route, variable.get()));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the 404 or 405 error for a request without a route. */
    ProblemException noRoute(HttpMethod method, String path) {
        String allowed = allowedMethods(path);
        if (allowed.isEmpty()) {
            return new ProblemException(
                    ProblemType.NO_SUCH_PATH,
                    "This path does not exist. Keys are at /v1/kv/{key}, and /openapi.yaml lists all paths.");
        }
        return new ProblemException(
                        ProblemType.METHOD_NOT_ALLOWED,
                        "This path does not support " + method.name() + ". Use one of " + allowed + ".")
                .withHeader(HttpHeaders.ALLOW, allowed);
    }

    /** Returns the value of the Allow header, or "" for an unknown path. */
    String allowedMethods(String path) {
        TreeSet<String> methods = new TreeSet<>();
        for (Route route : routes) {
            if (route.path().match(path).isPresent()) {
                methods.add(route.method().name());
            }
        }
        if (methods.contains("GET")) {
            methods.add("HEAD");
        }
        if (!methods.isEmpty()) {
            methods.add("OPTIONS");
        }
        return String.join(", ", methods);
    }
}
