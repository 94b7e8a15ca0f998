package io.trivet.http.server;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.trivet.http.server.RequestLimiter.Ticket;
import io.trivet.http.server.RouteTable.Match;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/** Serves one {@link FastRequest}, with the same checks and the same endpoint as {@link HttpExchange}. */
final class FastExchange {

    private static final int HEAD_BYTES = 640;

    private final HttpDispatcher server;
    private final Route route;
    private final ApiRequest request;
    private final long startNanos = System.nanoTime();

    private FastExchange(HttpDispatcher server, Route route, ApiRequest request) {
        this.server = server;
        this.route = route;
        this.request = request;
    }

    /** If a check fails or needs time, the general path repeats it and explains a refusal. */
    static Optional<FastExchange> admit(HttpDispatcher server, FastRequest plain, HttpConnection connection) {
        try {
            RequestTarget target = RequestTarget.parse(plain.uri());
            Match match = server.routes.find(plain.method(), target.path()).orElseThrow();
            Route route = match.route();
            server.guard.checkHost(plain.headers().get(HttpHeaders.HOST));
            QueryParameters query = QueryParameters.parse(target.query());
            query.allowOnly(route.parameters());
            Future<Caller> caller = server.callers.identify(plain.headers(), connection, route.privilege());
            if (!caller.succeeded() || route.isLongPoll(query) || plain.body().length > route.maxBodyBytes()) {
                return Optional.empty();
            }
            caller.result().requireRole();
            return Optional.of(new FastExchange(
                    server,
                    route,
                    new ApiRequest(
                            plain.headers(),
                            match.variable(),
                            query,
                            plain.body(),
                            Optional.of(caller.result()),
                            Optional.empty(),
                            server.limiter.newTicket(),
                            Optional.empty())));
        } catch (ProblemException refused) {
            return Optional.empty();
        }
    }

    void serve(Consumer<ApiResponse> sender) {
        Ticket ticket = request.ticket();
        callEndpoint(ticket).onComplete((result, failure) -> {
            ApiResponse response = failure == null ? reserveMemory(result) : errorResponse(failure);
            ticket.releaseSlot();
            ticket.resize(response.body().length);
            sender.accept(response);
        });
    }

    private Future<ApiResponse> callEndpoint(Ticket ticket) {
        try {
            ticket.reserve(request.body().length);
            ticket.acquireSlot();
            return route.endpoint()
                    .serve(request)
                    .map(response -> HttpExchange.requireKeyCheck(route, request.authenticated(), response));
        } catch (RuntimeException failure) {
            return Future.failedFuture(failure);
        }
    }

    /** A write must not fail here, because it has already taken effect. */
    private ApiResponse reserveMemory(ApiResponse response) {
        boolean fits = route.method() != HttpMethod.GET || request.ticket().hasRoomForResponse(response.body().length);
        return fits ? response : errorResponse(server.limiter.overloaded());
    }

    private ApiResponse errorResponse(Throwable failure) {
        return HttpExchange.errorResponse(failure, route.path().toString());
    }

    /** Returns the status line and the headers, exactly as the general path sends them. */
    byte[] encodeHead(ApiResponse response) {
        int status = response.status();
        StringBuilder head = new StringBuilder(HEAD_BYTES)
                .append("HTTP/1.1 ")
                .append(status)
                .append(' ')
                .append(HttpResponseStatus.valueOf(status).reasonPhrase())
                .append("\r\nCross-Origin-Resource-Policy: same-origin\r\n");
        server.writer.addCommonHeaders(response);
        for (ApiResponse.Header header : response.headers()) {
            if (header.value().indexOf('\r') >= 0 || header.value().indexOf('\n') >= 0) {
                throw new IllegalStateException("the header " + header.name() + " has a line break");
            }
            head.append(header.name().toString())
                    .append(": ")
                    .append(header.value())
                    .append("\r\n");
        }
        if (status != HttpResponseStatus.NO_CONTENT.code() && status != HttpResponseStatus.NOT_MODIFIED.code()) {
            head.append("content-length: ").append(response.body().length).append("\r\n");
        }
        return head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Call this when the response has been sent or the connection has failed. */
    void finish(ApiResponse response) {
        request.ticket().release();
        server.telemetry.recordRequest(
                route.path().toString(), route.method().name(), response.status(), System.nanoTime() - startNanos);
    }
}
