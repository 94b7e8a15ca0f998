package io.trivet.http.server;

import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.trivet.http.connection.HttpServerInternals;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Puts each {@link Route} on a vertx-web {@link Router}, and passes the requests to that router. The first match wins.
 *
 * <p>The router must not change a key. So it matches the raw path, with regular expressions that capture nothing. A
 * plain path would also match with a trailing slash. A path parameter would make the router decode the path and the
 * query, and answer a malformed escape with its own error page.
 */
public final class ApiRouter {
    private static final String ALLOWED_METHODS = "allowedMethods";
    private static final String ALL_METHODS = "GET, HEAD, OPTIONS, POST, PUT, DELETE";

    /** The order of the handlers that see only the requests that no route has served. */
    private static final int AFTER_ALL_ROUTES = Integer.MAX_VALUE - 1;

    private final HttpDispatcher server;
    private final Dialect dialect;
    private final Router router;
    private final List<Route> routes = new ArrayList<>();

    public ApiRouter(HttpDispatcher server, Dialect dialect) {
        this.dialect = dialect;
        this.server = server;
        this.router = Router.router(server.vertx);
        router.route()
                .last()
                .handler(context -> serveWithoutRoute(context.request(), String.join(", ", allowedMethods(context))))
                .failureHandler(context -> exchange(context.request()).fail(context.failure()));
    }

    /** The route gets all checks of the HTTP API. A route for GET also serves HEAD. */
    public void add(Route route) {
        routes.add(route);
        io.vertx.ext.web.Route served = onPathOf(route);
        route.methods().forEach(served::method);
        served.handler(context -> {
            HttpServerRequest request = context.request();
            exchange(request).serve(route, RequestTarget.parse(request.uri()));
        });
        // The router knows which methods a path allows, but tells only its own error page.
        onPathOf(route).order(AFTER_ALL_ROUTES).handler(context -> {
            SortedSet<String> allowed = allowedMethods(context);
            allowed.add(HttpMethod.OPTIONS.name());
            route.methods().forEach(method -> allowed.add(method.name()));
            context.put(ALLOWED_METHODS, allowed).next();
        });
    }

    private io.vertx.ext.web.Route onPathOf(Route route) {
        return router.routeWithRegex(route.path().regex().pattern())
                .useNormalizedPath(false)
                .setName(route.path().toString());
    }

    private static SortedSet<String> allowedMethods(RoutingContext context) {
        return context.get(ALLOWED_METHODS, new TreeSet<>());
    }

    public List<Route> all() {
        return List.copyOf(routes);
    }

    /** Use this router only for public files, because its further routes check no credentials. */
    public Router router() {
        return router;
    }

    /** Returns the route that the router would choose. {@link FastPath} has no request of Vert.x to pass to it. */
    Optional<Route> find(HttpMethod method, String path) {
        for (Route route : routes) {
            if (route.method().equals(method)
                    && route.path().regex().matcher(path).matches()) {
                return Optional.of(route);
            }
        }
        return Optional.empty();
    }

    public void handle(HttpServerRequest request) {
        RequestTarget target;
        try {
            if (request.version() == null) {
                throw new ProblemException(ProblemType.MALFORMED_REQUEST, "Only HTTP/1.0 and HTTP/1.1 are supported.");
            }
            target = RequestTarget.parse(request.uri());
        } catch (ProblemException malformed) {
            exchange(request).fail(malformed);
            return;
        }
        if (target.isAsterisk()) {
            serveWithoutRoute(request, request.method().equals(HttpMethod.OPTIONS) ? ALL_METHODS : "");
        } else {
            router.handle(HttpServerInternals.forRouter(request, target.path()));
        }
    }

    /** Rejects a request that Netty could not decode, and closes the connection. */
    public void handleMalformed(HttpServerRequest request) {
        exchange(request).fail(decodingProblem(request.decoderResult().cause()));
    }

    private HttpExchange exchange(HttpServerRequest request) {
        return new RoutedExchange(server, dialect, request);
    }

    private void serveWithoutRoute(HttpServerRequest request, String allowedMethods) {
        exchange(request).serveWithoutRoute(RequestTarget.parse(request.uri()), allowedMethods);
    }

    private static ProblemException decodingProblem(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return new ProblemException(
                    ProblemType.URI_TOO_LONG,
                    "The request line is too long. A key may have at most 1024 bytes before percent-encoding.");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return new ProblemException(
                    ProblemType.HEADERS_TOO_LARGE, "The headers are too large. Send fewer or shorter headers.");
        }
        return new ProblemException(ProblemType.MALFORMED_REQUEST, "The request is not valid HTTP/1.1.");
    }
}
